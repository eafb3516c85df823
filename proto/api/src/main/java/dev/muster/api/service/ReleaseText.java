package dev.muster.api.service;

import dev.muster.api.DeployRecord;
import dev.muster.api.Service;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Task;
import dev.muster.api.text.LetterCase;
import java.util.List;

/** Canaries and extra tasks as people read them: the same in the command and the dashboard. Pure. */
public final class ReleaseText {
    private ReleaseText() {}

    /** Such as {@code canary} or {@code pre_start}. */
    public static String purpose(Task task) {
        return LetterCase.lower(task.getPurpose().name());
    }

    /** What follows a task's name: {@code " (canary)"}; empty for a replica. */
    public static String suffix(Task task) {
        return TaskStates.extra(task) ? " (" + purpose(task) + ")" : "";
    }

    /** {@code 3 (1.5%)}. The share is rounded up, so that errors never read as 0.0%. */
    public static String errors(long errors, long requests) {
        return errors == 0 || requests == 0
                ? Long.toString(errors)
                : errors + " (" + Math.ceilDiv(1000 * errors, requests) / 10.0 + "%)";
    }

    /** The requests and errors of a service's canaries and of its stable tasks, a line each; none if they are not counted. */
    public static List<String> traffic(Service service) {
        var counts = service.getCanary().getCounts();
        return !service.getCanary().hasCounts()
                ? List.of()
                : List.of(
                        traffic("canary", service.getRevision(), counts.getRequests(), counts.getErrors()),
                        traffic(
                                "stable",
                                service.getPreviousRevision(),
                                counts.getStableRequests(),
                                counts.getStableErrors()));
    }

    private static String traffic(String side, long revision, long requests, long errors) {
        return "  " + side + ", revision " + revision + ": requests " + requests + ", errors "
                + errors(errors, requests);
    }

    /** The commands that end the trial of a service's canaries, a line each. A failing one is not to be promoted. */
    public static String choices(String service, boolean failing) {
        if (failing) {
            return "To remove the canaries: muster service rollback " + service;
        }
        return "To continue the update: muster service promote " + service
                + "\nTo remove the canaries: muster service rollback " + service;
    }

    /** Why a revision is not to be trusted; empty if nothing speaks against it. */
    public static String rejection(ServiceVersion version) {
        var cause = version.getRejected().getCause();
        return !version.hasRejected() ? "" : cause.isEmpty() ? "never promoted" : "rolled back: " + cause;
    }

    /** Such as {@code rolled back}. */
    public static String result(DeployRecord deploy) {
        return LetterCase.lower(deploy.getResult().name()).replace('_', ' ')
                + (deploy.getDismissed() ? ", dismissed" : "");
    }

    /** Such as {@code back to 2; web: image}. */
    public static String changes(DeployRecord deploy) {
        var changes = deploy.getChangesCount() == 0 ? "no change" : String.join("; ", deploy.getChangesList());
        return (deploy.getRestores() > 0 ? "back to " + deploy.getRestores() + "; " : "") + changes;
    }
}
