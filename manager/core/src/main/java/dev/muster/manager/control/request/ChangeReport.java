package dev.muster.manager.control.request;

import dev.muster.api.AuditEntry;
import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.label.VolumeLabels;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.service.volume.SingleWriters;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Receives the consequences of one request's change, or of its dry run. It refuses a change that puts data at risk, unless
 * the request accepts that data by name. One thread.
 */
public final class ChangeReport {
    /** How the caller gets past a refusal. */
    private enum Way {
        /** The request can name what it accepts. */
        OPTION,
        /** Only the service's spec can. */
        LABEL,
        /** Nothing is refused. */
        FREE
    }

    private final boolean shown;
    private final List<String> accepted;
    private final Way way;
    private List<Consequence> consequences = List.of();

    /** @param shown whether the caller has promised to show them to a person */
    public ChangeReport(boolean shown) {
        this(shown, List.of(), Way.LABEL);
    }

    /** For a call whose request can accept names. Callers that show nothing, such as Docker's API, cannot. */
    public ChangeReport(boolean shown, List<String> accepted) {
        this(shown, accepted, shown ? Way.OPTION : Way.LABEL);
    }

    private ChangeReport(boolean shown, List<String> accepted, Way way) {
        this.shown = shown;
        this.accepted = accepted;
        this.way = way;
    }

    static ChangeReport withoutRefusals() {
        return new ChangeReport(false, List.of(), Way.FREE);
    }

    public List<Consequence> consequences() {
        return consequences;
    }

    /** The losses, for a caller that knows only warnings. */
    public List<String> warnings() {
        return shown ? List.of() : ConsequenceLists.lossTexts(consequences);
    }

    /** A decision that is made again replaces the earlier one. */
    void decided(ClusterState state, ChangeSetBuilder changes, boolean dryRun) {
        consequences = Consequences.of(state, changes);
        var refused = ConsequenceLists.refused(consequences, accepted);
        if (!refused.isEmpty() && !dryRun && way != Way.FREE) {
            throw ControlFailure.precondition(ConsequenceLists.refusal(
                    refused,
                    // Docker's client may have sent other services of the same file.
                    way == Way.OPTION ? "Nothing was changed" : "This change was not made",
                    way == Way.OPTION ? ConsequenceLists.byOptions(refused) : byLabel(refused)));
        }
        var used = ConsequenceLists.toAccept(consequences).stream()
                .filter(accepted::contains)
                .toList();
        if (!used.isEmpty()) {
            changes.remark("accepted the risk to " + String.join(", ", used));
            keepAccepted(state, changes);
        }
        var unseen = consequences.stream()
                .filter(one -> !shown && !used.contains(one.getAccept()))
                .toList();
        UnseenLosses.update(state, changes, unseen, service -> cause(changes, service));
    }

    /** So that its tasks do not wait for the first writer. A label does not count: it may be left over from another change. */
    private void keepAccepted(ClusterState state, ChangeSetBuilder changes) {
        consequences.stream()
                .filter(one -> one.getType() == Consequence.Type.SECOND_WRITER && accepted.contains(one.getAccept()))
                .collect(Collectors.groupingBy(
                        Consequence::getService, Collectors.mapping(Consequence::getObject, Collectors.toSet())))
                .forEach((name, names) -> changes.appliedTo(state)
                        .serviceNamed(name)
                        .ifPresent(service -> changes.update(SingleWriters.accepting(service, names))));
    }

    /** For a change that is not one of the services, so that only their labels can accept it. */
    public static void requireAccepted(List<Consequence> consequences) {
        var refused = ConsequenceLists.refused(consequences, List.of());
        if (!refused.isEmpty()) {
            throw ControlFailure.precondition(
                    ConsequenceLists.refusal(refused, "Nothing was changed", byLabel(refused)));
        }
    }

    private static String byLabel(List<Consequence> refused) {
        return refused.stream()
                .collect(Collectors.groupingBy(Consequence::getService, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(of -> "give the service " + of.getKey() + " the label " + VolumeLabels.ACCEPT.key() + "="
                        + String.join(",", ConsequenceLists.toAccept(of.getValue())))
                .collect(Collectors.joining(", and "));
    }

    private static String cause(ChangeSetBuilder changes, String service) {
        if (changes.build().getAudit().getCategory() == AuditEntry.Category.AUTOMATIC) {
            return "an automatic deploy of " + service;
        }
        return "a change of " + service + " by "
                + changes.actor().orElse(ChangeSetBuilder.MANAGERS).getName();
    }
}
