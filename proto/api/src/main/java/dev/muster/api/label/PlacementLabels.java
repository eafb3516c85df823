package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.MountRules;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.ShownText;
import java.util.Optional;

/** The labels that the scheduler reads. */
public final class PlacementLabels {
    public static final Label<Boolean> REBALANCE = new Label<>(
                    "muster.rebalance", SERVICE, ValueType.BOOLEAN, "Move tasks to new nodes", "true")
            .titled(LabelTopic.PLACEMENT, "Rebalance")
            .withDefault("false")
            .withFlag()
            .unless((on, service) ->
                    on ? whyTasksStay(service).map(reason -> reason + ": remove the label") : Optional.empty());

    public static final Label<Integer> PRIORITY = new Label<>(
                    "muster.priority",
                    SERVICE,
                    ValueType.number(-1_000_000, 1_000_000),
                    "Pending tasks with a higher priority are placed first",
                    "10")
            .titled(LabelTopic.PLACEMENT, "Priority")
            .withDefault("0")
            .withFlag();

    private PlacementLabels() {}

    /** Why the service cannot be rebalanced; empty if it can. */
    public static Optional<String> whyTasksStay(ServiceSpec service) {
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only tasks of a replicated service can move");
        }
        return service.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        && !mount.getSource().isEmpty())
                .filter(mount -> MountRules.isOnNodeDisk(
                        mount.getVolume().getDriver().getName(),
                        mount.getVolume().getDriver().getOptionsMap()))
                .findFirst()
                .map(mount -> "the tasks stay with their local volume"
                        + (mount.getSource().contains("{{") ? "s" : " " + ShownText.line(mount.getSource())));
    }
}
