package dev.muster.api.label;

import dev.muster.api.Mount;
import dev.muster.api.Replicas;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ShownText;
import dev.muster.api.SyntaxFailure;
import dev.muster.api.container.MountRules;
import java.util.Optional;

/** The labels that the scheduler reads. */
public final class PlacementLabels {
    /** Whether running tasks move to nodes that have fewer. */
    public static final Label<Boolean> REBALANCE = new Label<>("muster.rebalance", PlacementLabels::rebalances);

    /** Among pending tasks, those with the highest number are placed first. The default is 0. */
    public static final Label<Integer> PRIORITY =
            new Label<>("muster.priority", (text, _) -> Options.number("priority", text, -1_000_000, 1_000_000));

    private PlacementLabels() {}

    private static boolean rebalances(String text, ServiceSpec service) {
        boolean on = Options.isFirst("value", text, "true", "false");
        whyTasksStay(service).filter(_ -> on).ifPresent(reason -> {
            throw new SyntaxFailure(reason + ": remove the label");
        });
        return on;
    }

    /** Why the service cannot be rebalanced; empty if it can. */
    public static Optional<String> whyTasksStay(ServiceSpec service) {
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only tasks of a replicated service move");
        }
        return service.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        && !mount.getSource().isEmpty())
                .filter(mount -> MountRules.isOnNodeDisk(
                        mount.getVolume().getDriver().getName(),
                        mount.getVolume().getDriver().getOptionsMap()))
                .findFirst()
                .map(mount -> "the tasks stay with their local volume " + ShownText.line(mount.getSource()));
    }
}
