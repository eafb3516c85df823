package dev.muster.worker.runtime.containerd;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.muster.containerd.containers.Container;
import dev.muster.containerd.containers.CreateContainerRequest;
import dev.muster.containerd.containers.DeleteContainerRequest;
import dev.muster.containerd.containers.GetContainerRequest;
import dev.muster.containerd.containers.ListContainersRequest;
import dev.muster.worker.runtime.ContainerPlan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** containerd's container calls, which manage the records of containers, running or not. Thread safe. */
record ContainerRecords(ContainerdClient client) {
    private static final String RUNTIME = "io.containerd.runc.v2";
    private static final String SPEC_TYPE = "types.containerd.io/opencontainers/runtime-spec/1/Spec";

    /** containerd refuses containers with longer labels, key and value together. */
    private static final int LABEL_LIMIT_BYTES = 4096;

    /** @param spec the OCI runtime spec */
    void create(ContainerPlan plan, Any runtimeOptions, byte[] spec) {
        Container container = Container.newBuilder()
                .setId(plan.id())
                .putAllLabels(recorded(plan.labels()))
                .setImage(plan.image().name())
                .setRuntime(Container.Runtime.newBuilder().setName(RUNTIME).setOptions(runtimeOptions))
                .setSpec(Any.newBuilder().setTypeUrl(SPEC_TYPE).setValue(ByteString.copyFrom(spec)))
                .setSnapshotter(ContainerdClient.SNAPSHOTTER)
                .setSnapshotKey(plan.id())
                .build();
        var request = CreateContainerRequest.newBuilder().setContainer(container);
        client.call("record container " + plan.id(), () -> client.containers().create(request.build()));
    }

    static Map<String, String> recorded(Map<String, String> labels) {
        Map<String, String> result = new HashMap<>(labels);
        result.entrySet().removeIf(each -> bytes(each.getKey()) + bytes(each.getValue()) > LABEL_LIMIT_BYTES);
        return result;
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    Container find(String containerId) {
        var request = GetContainerRequest.newBuilder().setId(containerId);
        return client.call(
                "find container " + containerId,
                () -> client.containers().get(request.build()).getContainer());
    }

    /** Applies a function to each container. They are streamed, because with their specs they exceed one message. */
    <T> List<T> list(Function<Container, T> use) {
        return client.call("list containers", () -> {
            List<T> result = new ArrayList<>();
            client.containers()
                    .listStream(ListContainersRequest.getDefaultInstance())
                    .forEachRemaining(each -> result.add(use.apply(each.getContainer())));
            return result;
        });
    }

    void delete(String containerId) {
        var request = DeleteContainerRequest.newBuilder().setId(containerId);
        client.callUnlessGone(
                "delete the record of container " + containerId,
                () -> client.containers().delete(request.build()));
    }
}
