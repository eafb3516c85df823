package dev.muster.manager.control.storage;

import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeResponse;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CreateClusterVolumeRequest;
import dev.muster.api.CsiStep;
import dev.muster.api.CsiWork;
import dev.muster.api.DetachClusterVolumeRequest;
import dev.muster.api.Kind;
import dev.muster.api.ListClusterVolumesRequest;
import dev.muster.api.ListClusterVolumesResponse;
import dev.muster.api.Names;
import dev.muster.api.RemoveClusterVolumeRequest;
import dev.muster.api.Task;
import dev.muster.api.UpdateClusterVolumeRequest;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.placement.VolumeUsers;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.SlotNames;
import dev.muster.manager.state.write.Writer;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link dev.muster.api.call.ClusterVolumeCalls}. They only record what is wanted; the leader's loop goes on with it. */
public final class ClusterVolumeRequests {
    private final Transactions transactions;

    public ClusterVolumeRequests(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Whether this manager knows of any. Asks nobody, so that a node's own volumes never wait for the cluster. */
    public boolean any() {
        return !transactions.afterwards().clusterVolumes().isEmpty();
    }

    public ListClusterVolumesResponse list(ListClusterVolumesRequest request) {
        return ListClusterVolumesResponse.newBuilder()
                .addAllVolumes(transactions.read().clusterVolumes().values())
                .build();
    }

    /** As for other volumes, it is no error to create the same one again. */
    public ClusterVolumeResponse create(CreateClusterVolumeRequest request) {
        var spec = request.getSpec();
        return commit("CreateClusterVolume", (state, changes) -> {
            for (var name : spec.getSecretsMap().values()) {
                if (state.secretNamed(name).isEmpty()) {
                    throw ControlFailure.notFound("secret", name);
                }
            }
            var volume = ensure(state, changes, spec);
            if (!volume.getSpec().equals(spec)) {
                throw ControlFailure.exists("cluster volume " + volume.getId() + " exists with different settings");
            }
            return volume;
        });
    }

    /** The volume of the spec's name, which is created if it is missing. */
    public static ClusterVolume ensure(ClusterState state, ChangeSetBuilder changes, ClusterVolumeSpec spec) {
        ControlFailure.check(ClusterVolumes.problem(spec));
        var name = spec.getAnnotations().getName();
        var stored = state.clusterVolumes().get(name);
        if (stored == null) {
            ControlFailure.check(
                    LabelPlace.CLUSTER_VOLUME.refusal(spec.getAnnotations().getLabelsMap()));
            var volume = ClusterVolume.newBuilder().setId(name).setSpec(spec).build();
            changes.create(volume);
            return volume;
        }
        if (stored.getPendingDelete()) {
            throw ControlFailure.precondition("cluster volume " + name + " is being removed: wait until it is gone");
        }
        return stored;
    }

    public ClusterVolumeResponse update(UpdateClusterVolumeRequest request) {
        if (request.getAvailability() == ClusterVolumeSpec.Use.UNRECOGNIZED) {
            throw ControlFailure.invalid("unknown availability");
        }
        return commit("UpdateClusterVolume", (state, changes) -> {
            var next = find(state, request.getName()).toBuilder();
            next.getSpecBuilder().setAvailability(request.getAvailability());
            changes.update(next.build());
            return next.build();
        });
    }

    public ClusterVolumeResponse remove(RemoveClusterVolumeRequest request) {
        return commit("RemoveClusterVolume", (state, changes) -> {
            var volume = find(state, request.getName());
            Stream.concat(
                            new VolumeUsers(state)
                                    .of(volume).stream().map(user -> "task " + SlotNames.of(state, user.task())),
                            state
                                    .servicesUsing(new ObjectKey(Kind.KIND_CLUSTER_VOLUME, volume.getId()))
                                    .values()
                                    .stream()
                                    .filter(service -> !service.getPendingDelete())
                                    .map(service -> "service " + Names.of(service)))
                    .findFirst()
                    .ifPresent(user -> {
                        throw ControlFailure.precondition("remove " + volume.getId() + ": volume is in use by " + user);
                    });
            if (request.getForce()
                    && volume.getPendingDelete()
                    && ClusterVolumes.obstacle(volume).isPresent()) {
                changes.delete(volume);
            } else {
                changes.update(volume.toBuilder().setPendingDelete(true).build());
            }
            return volume;
        });
    }

    /** Skips the unmount on nodes that are lost or fail at it. The driver still has to detach the volume. */
    public ClusterVolumeResponse detach(DetachClusterVolumeRequest request) {
        return commit("DetachClusterVolume", (state, changes) -> {
            var volume = find(state, request.getName());
            var next = volume.toBuilder();
            var stuck = next.getAttachmentsBuilderList().stream()
                    .filter(one -> NodeEligibility.unreachable(state.node(one.getNodeId()))
                            || (one.getStep().getType() == CsiWork.Type.RELEASE
                                    && one.getStep().getFailures() > 0))
                    .toList();
            var lost = new VolumeUsers(state)
                    .of(volume).stream()
                            .map(VolumeUsers.User::task)
                            .filter(task -> NodeEligibility.unreachable(state.node(task.getNodeId())))
                            .toList();
            if (stuck.isEmpty() && lost.isEmpty()) {
                throw ControlFailure.precondition("volume " + volume.getId()
                        + " is not on a node that is down or fails to unmount it. Other nodes release it when"
                        + " their tasks end");
            }
            if (!request.getForce()) {
                throw ControlFailure.precondition("a host that still runs may continue writing to"
                        + " volume " + volume.getId()
                        + ", and destroy its data: make sure that the host is off, then add --force"
                        + lost.stream()
                                .map(Task::getNodeId)
                                .distinct()
                                .map(id -> ". " + NodeName.of(state, id) + " is down, and "
                                        + HostAnswers.of(state, id).text())
                                .collect(Collectors.joining()));
            }
            stuck.forEach(one -> one.setStep(CsiStep.newBuilder().setType(CsiWork.Type.DETACH)));
            for (var task : lost) {
                var without =
                        Fences.replaced(state, task, changes.at()).toBuilder().clearClusterVolumes();
                task.getClusterVolumesList().stream()
                        .filter(other -> !other.getName().equals(volume.getId()))
                        .forEach(without::addClusterVolumes);
                changes.update(without.build());
            }
            changes.update(next.build());
            return next.build();
        });
    }

    private static ClusterVolume find(ClusterState state, String name) {
        return Optional.ofNullable(state.clusterVolumes().get(name))
                .orElseThrow(() -> ControlFailure.notFound("cluster volume", name));
    }

    private ClusterVolumeResponse commit(String origin, Writer.Decision<ClusterVolume> decision) {
        var volume = transactions.commit(origin, decision);
        return ClusterVolumeResponse.newBuilder()
                .setVolume(transactions.afterwards().clusterVolumes().getOrDefault(volume.getId(), volume))
                .build();
    }
}
