package dev.muster.worker.task;

import dev.muster.api.Config;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DeviceRequest;
import dev.muster.api.Driver;
import dev.muster.api.Network;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.Secret;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.network.PredefinedNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A task with everything that the managers sent for it.
 *
 * @param revision empty until it has arrived
 * @param secrets by id; those that the task names, as far as they have arrived
 * @param configs by id, likewise
 * @param networks by id, those that the task is attached to
 * @param defaultLogDriver the cluster's default, for tasks that name none
 */
public record AssignedTask(
        Task task,
        Optional<ServiceRevision> revision,
        Map<String, Secret> secrets,
        Map<String, Config> configs,
        Map<String, NetworkAssignment> networks,
        Driver defaultLogDriver) {

    public AssignedTask {
        secrets = Map.copyOf(secrets);
        configs = Map.copyOf(configs);
        networks = Map.copyOf(networks);
    }

    public String id() {
        return task.getId();
    }

    /** The devices that it shares, and those that were reserved for it. */
    public List<DeviceRequest> deviceRequests() {
        var shared = revision.map(known -> known.getTask().getContainer().getDeviceRequestsList())
                .orElse(List.of());
        return Stream.concat(shared.stream(), DeviceRequests.of(task.getAssignedResourcesList()).stream())
                .toList();
    }

    /** One of the task's networks; empty if it has not arrived yet. */
    public Optional<Network> network(String id) {
        return Optional.ofNullable(networks.get(id))
                .map(NetworkAssignment::getNetwork)
                .or(() -> PredefinedNetwork.of(id).map(PredefinedNetwork::network));
    }

    /**
     * The task as only the journal has it. A job or a hook does not start: it may have run elsewhere meanwhile. Nor does a task
     * with data: the journal may be from the same old disk.
     */
    public AssignedTask unconfirmed() {
        boolean hasData = task.getDesiredState() == TaskState.TASK_RUNNING
                && task.getExpectedVolumesCount() + task.getExpectedMountsCount() > 0;
        return task.getDesiredState() != TaskState.TASK_COMPLETE && !hasData
                ? this
                : new AssignedTask(
                        task.toBuilder().setDesiredState(TaskState.TASK_READY).build(),
                        revision,
                        secrets,
                        configs,
                        networks,
                        defaultLogDriver);
    }

    /** Whether its anonymous volumes belong to its service. */
    boolean keepsVolumes() {
        return !task.getKeepsVolumesOf().isEmpty();
    }

    boolean isGuarded() {
        return task.hasLease() || revision.filter(FailoverLabel::guards).isPresent();
    }

    /** The container spec of the service; the default instance while the revision is missing. */
    ContainerSpec container() {
        return revision.map(known -> known.getTask().getContainer()).orElse(ContainerSpec.getDefaultInstance());
    }

    /** Descriptions of the parts that have not arrived yet; empty if the task can be prepared. */
    List<String> missing() {
        if (revision.isEmpty()) {
            return List.of("its spec");
        }
        var missing = new ArrayList<String>();
        for (var reference : container().getSecretsList()) {
            if (!secrets.containsKey(reference.getSecretId())) {
                missing.add("secret " + reference.getSecretName());
            }
        }
        for (var reference : container().getConfigsList()) {
            if (!configs.containsKey(reference.getConfigId())) {
                missing.add("config " + reference.getConfigName());
            }
        }
        return missing;
    }

    /** Names only the task, because secrets must not appear in messages. */
    @Override
    public String toString() {
        return "AssignedTask[" + id() + "]";
    }
}
