package dev.muster.manager.state;

import java.util.List;

/** The outcome of one change set, which is applied completely or not at all. */
public sealed interface Verdict {
    /** It is in the state; the version is that of every object it wrote. */
    record Accepted(long version) implements Verdict {}

    /** Nothing changed. At least one reason. */
    record Rejected(List<Rejection> reasons) implements Verdict {
        public Rejected {
            reasons = List.copyOf(reasons);
        }
    }

    default ProposalResult result() {
        return switch (this) {
            case Accepted accepted -> new ProposalResult.Accepted(accepted.version());
            case Rejected rejected -> new ProposalResult.Rejected(rejected.reasons());
        };
    }
}
