package dev.muster.manager.monitoring.health;

import dev.muster.api.Consequence;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.UnseenLoss;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Retention;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The warnings about protection of data that a change has ended without telling anybody. Pure. */
final class LossHealth {
    private LossHealth() {}

    static List<HealthProblem> all(ClusterState state) {
        return UnseenLosses.open(state).stream()
                .filter(loss -> loss.getConsequence().getType() != Consequence.Type.LEFT_BY_MIGRATION)
                .map(LossHealth::problem)
                .toList();
    }

    private static HealthProblem problem(UnseenLoss unseen) {
        var loss = unseen.getConsequence();
        var service = loss.getService();
        return switch (loss.getType()) {
            case BACKUPS_END -> problem(unseen, "is no longer backed up", "", label("muster.backup"));
            case STANDBY_ENDS -> problem(unseen, "no longer has a standby copy", "", label("muster.standby"));
            case FEWER_BACKUPS ->
                problem(
                        unseen,
                        "keeps fewer backups",
                        ". Its retention was " + Retention.text(loss.getKeepMap())
                                + ". The other backups are deleted when this warning is dismissed, or after "
                                + Retention.heldUntil(unseen).truncatedTo(ChronoUnit.SECONDS),
                        "To keep them, give its label muster.backup.keep that value again");
            case EMPTY_VOLUME ->
                problem(unseen, "lacks its earlier data", ": " + loss.getText(), "Restore it, or promote a copy");
            default ->
                problem(unseen, "is no longer used by the service " + service, ": " + loss.getText(), "Mount it again");
        };
    }

    private static String label(String label) {
        return "Deploy a service that mounts it with the label " + label + " again";
    }

    private static HealthProblem problem(UnseenLoss unseen, String text, String detail, String fix) {
        var loss = unseen.getConsequence();
        return Problems.of(Topic.LOSS, UnseenLosses.id(loss), Mark.WARN, unseen.getAt(), loss.getObject(), text)
                .setWhy("It came with " + unseen.getCause() + detail + (detail.contains(": muster ") ? "" : "."))
                .setFix(fix + ". If this was intended: muster status --dismiss " + loss.getObject())
                .build();
    }
}
