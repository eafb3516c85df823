package dev.muster.worker.agent;

import dev.muster.api.ListVolumesRequest;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.NodeVolume;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.RemoveVolumeResponse;
import dev.muster.api.Timestamps;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.task.AssignedTask;
import dev.muster.worker.task.TaskNames;
import dev.muster.worker.volume.NodeVolumes;
import dev.muster.worker.volume.Volume;
import dev.muster.worker.volume.VolumeFailure;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Tells managers about the volumes of this node, and removes them. Thread-safe. */
record VolumeAnswers(NodeVolumes volumes, Function<String, Optional<AssignedTask>> tasks) {
    private static final int MAX_USERS = 10;

    ListVolumesResponse list(ListVolumesRequest request) {
        try {
            return find(request);
        } catch (VolumeFailure e) {
            throw failure(e);
        }
    }

    private ListVolumesResponse find(ListVolumesRequest request) {
        List<Volume> found = request.getNamesCount() == 0
                ? volumes.list()
                : new TreeSet<>(request.getNamesList())
                        .stream()
                                .map(volumes::inspect)
                                .flatMap(Optional::stream)
                                .toList();
        var users = volumes.users();
        var answer = ListVolumesResponse.newBuilder();
        found.forEach(volume ->
                answer.addVolumes(describe(volume, users.getOrDefault(volume.name(), Set.of()), request.getSizes())));
        if (request.getNamesCount() > 0) {
            answer.getVolumesBuilderList()
                    .forEach(volume -> volume.addAllUsers(volume.getTasksList().stream()
                            .limit(MAX_USERS)
                            .map(this::user)
                            .distinct()
                            .toList()));
        }
        return answer.build();
    }

    private String user(String id) {
        return tasks.apply(id)
                .map(AssignedTask::task)
                .map(task -> task.getServiceId().isEmpty()
                        ? "container " + TaskNames.containerName(task)
                        : "service " + task.getServiceName())
                .orElse("task " + id);
    }

    private static NodeVolume describe(Volume volume, Set<String> tasks, boolean size) {
        var described = NodeVolume.newBuilder()
                .setName(volume.name())
                .setDriver(volume.driver())
                .putAllOptions(volume.options())
                .putAllLabels(volume.labels())
                .setCreatedAt(Timestamps.of(volume.createdAt()))
                .setMountpoint(volume.mountpoint().toString())
                .setAnonymous(volume.anonymous())
                .addAllTasks(tasks);
        // Content that the volume's options mount from elsewhere does not use this disk.
        long bytes = size ? NodeVolumes.size(volume) : -1;
        if (bytes >= 0) {
            described.setBytes(bytes);
        }
        return described.build();
    }

    RemoveVolumeResponse remove(RemoveVolumeRequest request) {
        try {
            volumes.remove(request.getName(), request.getForce());
            return RemoveVolumeResponse.getDefaultInstance();
        } catch (VolumeFailure e) {
            throw failure(e);
        }
    }

    private static RpcFailure failure(VolumeFailure failure) {
        var code = switch (failure.kind()) {
            case NOT_FOUND -> RpcCode.NOT_FOUND;
            case IN_USE -> RpcCode.FAILED_PRECONDITION;
            case INVALID, UNSUPPORTED, IO -> RpcCode.UNKNOWN;
        };
        return new RpcFailure(code, String.valueOf(failure.getMessage()));
    }
}
