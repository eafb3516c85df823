package dev.muster.manager.control.request;

import dev.muster.api.AuditEntry;
import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.List;

/** Receives the consequences of one request's change, or of its dry run. One thread. */
public final class ChangeReport {
    private final boolean shown;
    private List<Consequence> consequences = List.of();

    /** @param shown whether the caller has promised to show them to a person */
    public ChangeReport(boolean shown) {
        this.shown = shown;
    }

    public List<Consequence> consequences() {
        return consequences;
    }

    /** The losses, for a caller that knows only warnings. */
    public List<String> warnings() {
        return shown ? List.of() : ConsequenceLists.lossTexts(consequences);
    }

    /** A decision that is made again replaces the earlier one. */
    void decided(ClusterState state, ChangeSetBuilder changes) {
        consequences = Consequences.of(state, changes);
        UnseenLosses.update(state, changes, shown ? List.of() : consequences, service -> cause(changes, service));
    }

    private static String cause(ChangeSetBuilder changes, String service) {
        if (changes.build().getAudit().getCategory() == AuditEntry.Category.AUTOMATIC) {
            return "an automatic deploy of " + service;
        }
        return "a change of " + service + " by "
                + changes.actor().orElse(ChangeSetBuilder.MANAGERS).getName();
    }
}
