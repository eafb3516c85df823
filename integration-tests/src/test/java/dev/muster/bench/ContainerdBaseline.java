package dev.muster.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.muster.containerd.containers.Container;
import dev.muster.containerd.containers.ContainersGrpc;
import dev.muster.containerd.containers.CreateContainerRequest;
import dev.muster.containerd.containers.DeleteContainerRequest;
import dev.muster.containerd.containers.ListContainerMessage;
import dev.muster.containerd.containers.ListContainersRequest;
import dev.muster.containerd.runc.Options;
import dev.muster.containerd.snapshots.PrepareSnapshotRequest;
import dev.muster.containerd.snapshots.RemoveSnapshotRequest;
import dev.muster.containerd.snapshots.SnapshotsGrpc;
import dev.muster.containerd.snapshots.StatSnapshotRequest;
import dev.muster.containerd.tasks.CreateTaskRequest;
import dev.muster.containerd.tasks.DeleteTaskRequest;
import dev.muster.containerd.tasks.KillRequest;
import dev.muster.containerd.tasks.StartRequest;
import dev.muster.containerd.tasks.TasksGrpc;
import dev.muster.containerd.tasks.WaitRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.StreamSupport;

/**
 * Measures how long containerd alone takes to create and start containers, using only its API and its default OCI
 * runtime, runc. The containers are copies of a service's container: the same image, the same OCI spec except for the
 * cgroup, and the same network namespace.
 */
final class ContainerdBaseline implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final EventLoopGroup events = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final ManagedChannel channel;
    private final LongSupplier nanoClock;
    private final Container model;

    /** The snapshot that the model's file system is made from. */
    private final String image;

    private int made;

    /** @param service one whose containers are to be copied; one of them runs there */
    ContainerdBaseline(String service, Path socket, LongSupplier nanoClock) throws IOException {
        this.nanoClock = nanoClock;
        this.channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .eventLoopGroup(events)
                .channelType(EpollDomainSocketChannel.class)
                // Unix sockets lack this option, and Netty would warn between the figures.
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .usePlaintext()
                .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                .overrideAuthority("localhost")
                .build();
        Iterable<ListContainerMessage> all = () -> containers().listStream(ListContainersRequest.getDefaultInstance());
        this.model = StreamSupport.stream(all.spliterator(), false)
                .map(ListContainerMessage::getContainer)
                .filter(each -> service.equals(each.getLabelsOrDefault("com.docker.swarm.service.name", "")))
                .findFirst()
                .orElseThrow(() -> new IOException("no container to copy: service " + service + " does not run here"));
        this.image = snapshots()
                .stat(StatSnapshotRequest.newBuilder()
                        .setSnapshotter(model.getSnapshotter())
                        .setKey(model.getSnapshotKey())
                        .build())
                .getInfo()
                .getParent();
    }

    private <S extends AbstractStub<S>> S in(S stub) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER), "muster");
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    private TasksGrpc.TasksBlockingStub tasks() {
        return in(TasksGrpc.newBlockingStub(channel));
    }

    private ContainersGrpc.ContainersBlockingStub containers() {
        return in(ContainersGrpc.newBlockingStub(channel));
    }

    private SnapshotsGrpc.SnapshotsBlockingStub snapshots() {
        return in(SnapshotsGrpc.newBlockingStub(channel));
    }

    /** Seconds to start this many containers concurrently; they are removed afterwards. */
    double round(int count) throws IOException, InterruptedException {
        List<Container> copies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            copies.add(copy("baseline-" + made++));
        }
        long begin = nanoClock.getAsLong();
        inParallel(copies, this::start);
        double seconds = (nanoClock.getAsLong() - begin) / 1e9;
        inParallel(copies, this::remove);
        return seconds;
    }

    private Container copy(String id) throws IOException {
        ObjectNode spec = (ObjectNode) JSON.readTree(model.getSpec().getValue().toByteArray());
        ObjectNode linux = (ObjectNode) spec.get("linux");
        linux.put("cgroupsPath", linux.get("cgroupsPath").asText().replaceAll("[^/]*$", id));
        return model.toBuilder()
                .setId(id)
                .clearLabels()
                .setRuntime(asItComes(model.getRuntime()))
                .setSnapshotKey(id)
                .setSpec(Any.newBuilder()
                        .setTypeUrl(model.getSpec().getTypeUrl())
                        .setValue(ByteString.copyFrom(JSON.writeValueAsBytes(spec))))
                .build();
    }

    /** Uses runc, containerd's default runtime. */
    private static Container.Runtime asItComes(Container.Runtime runtime) throws IOException {
        Options own = Options.parseFrom(runtime.getOptions().getValue());
        return runtime.toBuilder()
                .setOptions(runtime.getOptions().toBuilder()
                        .setValue(own.toBuilder().clearBinaryName().build().toByteString()))
                .build();
    }

    private void start(Container copy) {
        var mounts = snapshots()
                .prepare(PrepareSnapshotRequest.newBuilder()
                        .setSnapshotter(copy.getSnapshotter())
                        .setKey(copy.getId())
                        .setParent(image)
                        .putLabels("containerd.io/gc.root", "2020-01-01T00:00:00Z")
                        .build())
                .getMountsList();
        containers()
                .create(CreateContainerRequest.newBuilder().setContainer(copy).build());
        tasks().create(CreateTaskRequest.newBuilder()
                .setContainerId(copy.getId())
                .addAllRootfs(mounts)
                .build());
        tasks().start(StartRequest.newBuilder().setContainerId(copy.getId()).build());
    }

    private void remove(Container copy) {
        tasks().kill(KillRequest.newBuilder()
                .setContainerId(copy.getId())
                .setSignal(9)
                .build());
        tasks().wait(WaitRequest.newBuilder().setContainerId(copy.getId()).build());
        tasks().delete(DeleteTaskRequest.newBuilder()
                .setContainerId(copy.getId())
                .build());
        containers()
                .delete(DeleteContainerRequest.newBuilder().setId(copy.getId()).build());
        snapshots()
                .remove(RemoveSnapshotRequest.newBuilder()
                        .setSnapshotter(copy.getSnapshotter())
                        .setKey(copy.getId())
                        .build());
    }

    /** Fails if any step fails: a container that did not start would count as taking no time. */
    private static void inParallel(List<Container> copies, Consumer<Container> work) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            copies.forEach(copy -> all.add(threads.submit(() -> work.accept(copy))));
            for (Future<?> each : all) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the baseline failed", e.getCause());
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        events.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
