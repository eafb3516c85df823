package dev.muster.manager.storage.loop;

import dev.muster.api.ChangeSet;
import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiAttachment;
import dev.muster.api.CsiDriver;
import dev.muster.api.CsiStep;
import dev.muster.api.CsiWork;
import dev.muster.api.Ids;
import dev.muster.api.Node;
import dev.muster.api.Task;
import dev.muster.api.Timestamps;
import dev.muster.api.service.TaskStates;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.loop.ControlLoop;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.VolumeUsers;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Decides the next step of each cluster volume and of each of its attachments, and which node makes the call. An
 * attachment goes through ATTACH, use, RELEASE and DETACH. Only its node, or a user, ends RELEASE: no time does.
 */
public final class CsiReconciler implements ControlLoop {
    @Override
    public String name() {
        return "cluster-volumes";
    }

    @Override
    public Decision decide(ClusterState state, Instant now, RandomGenerator random, Touched touched) {
        if (state.clusterVolumes().isEmpty()) {
            return Decision.NOTHING;
        }
        var pass = new Pass(state, now, random);
        var users = new VolumeUsers(state);
        var changeSets = new ArrayList<ChangeSet>();
        for (var volume : state.clusterVolumes().values()) {
            var tasks = users.of(volume).stream().map(VolumeUsers.User::task).toList();
            var changes = new ChangeSetBuilder(now, name());
            pass.next(volume, tasks)
                    .ifPresentOrElse(
                            next -> {
                                if (!next.equals(volume)) {
                                    changes.update(next);
                                }
                            },
                            () -> changes.delete(volume));
            if (volume.getSpec().getAvailability() == ClusterVolumeSpec.Use.DRAIN) {
                tasks.stream()
                        .filter(task -> TaskStates.active(task) && !task.getReplaceRequested())
                        .forEach(task -> changes.update(
                                task.toBuilder().setReplaceRequested(true).build()));
            }
            changeSets.add(changes.build());
        }
        return new Decision(changeSets, pass.retries.stream().min(Comparator.naturalOrder()));
    }

    private static final class Pass {
        private final ClusterState state;
        private final Instant now;
        private final RandomGenerator random;
        private final Map<String, Optional<Node>> controllers = new HashMap<>();
        private final List<Instant> retries = new ArrayList<>();

        Pass(ClusterState state, Instant now, RandomGenerator random) {
            this.state = state;
            this.now = now;
            this.random = random;
        }

        /** Empty if nothing is left of it. */
        Optional<ClusterVolume> next(ClusterVolume volume, List<Task> tasks) {
            var next = volume.toBuilder().clearAttachments();
            if (!volume.hasCreated()) {
                boolean creating = volume.getStep().getType() == CsiWork.Type.CREATE;
                if (volume.getPendingDelete()
                        && (!creating || volume.getStep().getWorkId().isEmpty())) {
                    return Optional.empty();
                }
                return Optional.of(next.setStep(byController(volume, continued(volume.getStep(), CsiWork.Type.CREATE)))
                        .build());
            }
            var wanted = tasks.stream().map(Task::getNodeId).collect(Collectors.toCollection(TreeSet::new));
            for (var attachment : volume.getAttachmentsList()) {
                next.addAttachments(next(volume, attachment, wanted.remove(attachment.getNodeId())));
            }
            for (var node :
                    wanted.stream().flatMap(id -> state.node(id).stream()).toList()) {
                if (next.getAttachmentsCount() == 0 || !ClusterVolumes.onOneNode(volume.getSpec())) {
                    VolumeUsers.driver(node, volume)
                            .ifPresent(driver -> next.addAttachments(next(volume, attachment(node, driver), true)));
                }
            }
            if (volume.getPendingDelete() && tasks.isEmpty() && next.getAttachmentsCount() == 0) {
                next.setStep(byController(volume, continued(volume.getStep(), CsiWork.Type.DELETE)));
            }
            return Optional.of(next.build());
        }

        private CsiAttachment attachment(Node node, CsiDriver driver) {
            return CsiAttachment.newBuilder()
                    .setId(Ids.create(random))
                    .setNodeId(node.getId())
                    .setHostname(node.getDescription().getHostname())
                    .setCsiNodeId(driver.getNodeId())
                    .setStep(CsiStep.newBuilder().setType(CsiWork.Type.ATTACH))
                    .build();
        }

        private CsiAttachment next(ClusterVolume volume, CsiAttachment attachment, boolean wanted) {
            var next = attachment.toBuilder().setLost(NodeEligibility.unreachable(state.node(attachment.getNodeId())));
            var step = attachment.getStep();
            if (!ClusterVolumes.mayBeMounted(attachment)) {
                // A failed ATTACH may have had an effect, so it is followed by DETACH too.
                boolean givenUp = !wanted && step.getWorkId().isEmpty();
                next.setStep(byController(volume, givenUp ? continued(step, CsiWork.Type.DETACH) : step));
            } else if (wanted) {
                // If the node has unmounted it meanwhile, it mounts it again.
                next.clearStep();
            } else {
                next.setStep(attempt(continued(step, CsiWork.Type.RELEASE), attachment.getNodeId()));
            }
            return next.build();
        }

        private static CsiStep continued(CsiStep step, CsiWork.Type type) {
            return step.getType() == type
                    ? step
                    : CsiStep.newBuilder().setType(type).build();
        }

        private CsiStep byController(ClusterVolume volume, CsiStep step) {
            var driver = volume.getSpec().getDriver().getName();
            var controller = state.node(step.getWorker())
                    .filter(node -> controls(node, driver))
                    .or(() -> controllers.computeIfAbsent(
                            driver,
                            _ -> state.nodes().values().stream()
                                    .filter(node -> controls(node, driver))
                                    .min(Comparator.comparing(node -> !NodeEligibility.takesTasks(node)))));
            var error = volume.getSpec().getSecretsMap().values().stream()
                    .filter(name -> state.secretNamed(name).isEmpty())
                    .sorted()
                    .findFirst()
                    .map(name -> "its secret " + name + " does not exist")
                    .or(() -> controller.isPresent()
                            ? Optional.empty()
                            : Optional.of("no node runs the controller of driver " + driver));
            return error.isPresent()
                    ? CsiStep.newBuilder()
                            .setType(step.getType())
                            .setError(error.get())
                            .build()
                    : attempt(step, controller.orElseThrow().getId());
        }

        private static boolean controls(Node node, String driver) {
            return !NodeEligibility.unreachable(Optional.of(node))
                    && node.getDescription().getCsiDriversList().stream()
                            .anyMatch(
                                    one -> one.getController() && one.getName().equals(driver));
        }

        private CsiStep attempt(CsiStep step, String worker) {
            if (!step.getWorkId().isEmpty() && step.getWorker().equals(worker)) {
                return step;
            }
            var due = Timestamps.instant(step.getRetryAt());
            if (step.hasRetryAt() && due.isAfter(now)) {
                retries.add(due);
                return step;
            }
            return step.toBuilder()
                    .setWorkId(Ids.create(random))
                    .setWorker(worker)
                    .clearRetryAt()
                    .setError(step.getFailures() == 0 ? "" : step.getError())
                    .build();
        }
    }
}
