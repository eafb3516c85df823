package dev.muster.worker.runtime.containerd;

import com.google.protobuf.Empty;
import dev.muster.containerd.containers.ContainersGrpc;
import dev.muster.containerd.containers.GetContainerRequest;
import dev.muster.containerd.content.ContentGrpc;
import dev.muster.containerd.diff.DiffGrpc;
import dev.muster.containerd.events.EventsGrpc;
import dev.muster.containerd.images.ImagesGrpc;
import dev.muster.containerd.leases.LeasesGrpc;
import dev.muster.containerd.snapshots.RemoveSnapshotRequest;
import dev.muster.containerd.snapshots.SnapshotsGrpc;
import dev.muster.containerd.tasks.TasksGrpc;
import dev.muster.containerd.version.VersionGrpc;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.RuntimeFailure.Kind;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One connection to containerd, in one of its namespaces. Thread safe. Every unary call has a deadline: containerd 1.6
 * may never answer when a shim died. It reconnects automatically when containerd is back.
 */
public final class ContainerdClient implements AutoCloseable {

    public static final String SNAPSHOTTER = "overlayfs";

    /** Long enough for any single call on a busy machine, short enough that nothing waits for ever. */
    public static final Duration CALL_DEADLINE = Duration.ofSeconds(60);

    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(10);

    private static final Metadata.Key<String> NAMESPACE =
            Metadata.Key.of("containerd-namespace", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> LEASE =
            Metadata.Key.of("containerd-lease", Metadata.ASCII_STRING_MARSHALLER);

    /** The largest message that containerd sends. */
    private static final int MESSAGE_LIMIT_BYTES = 16 << 20;

    private final EventLoopGroup eventLoop;
    private final ManagedChannel channel;
    private final String namespace;

    private ContainerdClient(EventLoopGroup eventLoop, ManagedChannel channel, String namespace) {
        this.eventLoop = eventLoop;
        this.channel = channel;
        this.namespace = namespace;
    }

    /** Does not wait for containerd. The first call shows whether it is reachable. */
    public static ContainerdClient connect(Path socket, String namespace) {
        EventLoopGroup eventLoop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        Executor callbacks = task -> Thread.ofVirtual().name("containerd-call").start(task);
        ManagedChannel channel = NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .eventLoopGroup(eventLoop)
                .channelType(EpollDomainSocketChannel.class)
                .executor(callbacks)
                // Unsets gRPC's default: unix sockets lack this option, and Netty would warn each time.
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .usePlaintext()
                .overrideAuthority("localhost")
                // A fixed window keeps gRPC from measuring the connection with a ping after each response.
                .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                .maxInboundMessageSize(MESSAGE_LIMIT_BYTES)
                // Callers decide about retries, so gRPC need not buffer calls for them.
                .disableRetry()
                .build();
        return new ContainerdClient(eventLoop, channel, namespace);
    }

    public String namespace() {
        return namespace;
    }

    TasksGrpc.TasksBlockingStub tasks() {
        return bounded(TasksGrpc.newBlockingStub(channel), CALL_DEADLINE);
    }

    ContainersGrpc.ContainersBlockingStub containers() {
        return bounded(ContainersGrpc.newBlockingStub(channel), CALL_DEADLINE);
    }

    public SnapshotsGrpc.SnapshotsBlockingStub snapshots() {
        return bounded(SnapshotsGrpc.newBlockingStub(channel), CALL_DEADLINE);
    }

    public ImagesGrpc.ImagesBlockingStub images() {
        return bounded(ImagesGrpc.newBlockingStub(channel), CALL_DEADLINE);
    }

    public LeasesGrpc.LeasesBlockingStub leases() {
        return bounded(LeasesGrpc.newBlockingStub(channel), CALL_DEADLINE);
    }

    public ContentGrpc.ContentBlockingStub content() {
        return bounded(ContentGrpc.newBlockingStub(channel), CALL_DEADLINE);
    }

    /** For writing blobs; the caller bounds the stream's time. */
    public ContentGrpc.ContentStub contentWriter(Duration atMost) {
        return bounded(ContentGrpc.newStub(channel), atMost);
    }

    public DiffGrpc.DiffBlockingStub diff(Duration atMost) {
        return bounded(DiffGrpc.newBlockingStub(channel), atMost);
    }

    /** Without a deadline: the subscription lasts as long as the connection. */
    EventsGrpc.EventsBlockingStub events() {
        return EventsGrpc.newBlockingStub(channel).withInterceptors(header(NAMESPACE, namespace));
    }

    /** The same stub, with a lease that protects everything its calls create. */
    public static <S extends AbstractStub<S>> S leased(S stub, String leaseId) {
        return stub.withInterceptors(header(LEASE, leaseId));
    }

    private <S extends AbstractStub<S>> S bounded(S stub, Duration deadline) {
        return stub.withInterceptors(header(NAMESPACE, namespace))
                .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static io.grpc.ClientInterceptor header(Metadata.Key<String> key, String value) {
        Metadata headers = new Metadata();
        headers.put(key, value);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** containerd's version, if it answers before the timeout. */
    public String version(Duration atMost) {
        return call("get containerd's version", () -> {
            channel.resetConnectBackoff();
            return bounded(VersionGrpc.newBlockingStub(channel), atMost)
                    .version(Empty.getDefaultInstance())
                    .getVersion();
        });
    }

    /** Whether containerd answers a question for which it must read its database. */
    boolean answers() {
        var request = GetContainerRequest.newBuilder().setId("probe").build();
        try {
            find(
                    "probe containerd",
                    () -> bounded(ContainersGrpc.newBlockingStub(channel), PROBE_DEADLINE)
                            .get(request));
            return true;
        } catch (RuntimeFailure e) {
            return false;
        }
    }

    /** Makes a call and translates gRPC's failures into runtime failures; {@code what} completes "cannot …". */
    public <T> T call(String what, Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw failure(what, e);
        }
    }

    /** Like {@link #call}, but empty if the call's object does not exist. */
    public <T> Optional<T> find(String what, Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw failure(what, e);
        }
    }

    /** Like {@link #call}, for removals: NOT_FOUND is not an error. False if the object was already gone. */
    public boolean callUnlessGone(String what, Supplier<?> call) {
        return find(what, call).isPresent();
    }

    /** Removes a snapshot, if it exists. */
    public void removeSnapshot(String what, String key) {
        var request =
                RemoveSnapshotRequest.newBuilder().setSnapshotter(SNAPSHOTTER).setKey(key);
        callUnlessGone(what, () -> snapshots().remove(request.build()));
    }

    /** Translates a failed call. */
    public RuntimeFailure failure(String what, StatusRuntimeException e) {
        Status status = e.getStatus();
        Kind kind = kind(status);
        String words = switch (kind) {
            case UNAVAILABLE -> "containerd does not respond (" + description(status) + ")";
            case TIMEOUT -> "containerd did not respond in time";
            case NOT_FOUND, ALREADY_EXISTS, INVALID, UNSUPPORTED, BROKEN, INTERNAL -> description(status);
        };
        if (status.getCode() == Status.Code.UNAVAILABLE) {
            channel.resetConnectBackoff();
        }
        return new RuntimeFailure(kind, FailureText.explained(what, words), e);
    }

    private static Kind kind(Status status) {
        // gRPC reports UNKNOWN when a connection breaks during a call.
        boolean broken = status.getCause() instanceof ClosedChannelException;
        return switch (broken ? Status.Code.UNAVAILABLE : status.getCode()) {
            case NOT_FOUND -> Kind.NOT_FOUND;
            case ALREADY_EXISTS -> Kind.ALREADY_EXISTS;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> Kind.INVALID;
            case UNIMPLEMENTED -> Kind.UNSUPPORTED;
            case UNAVAILABLE, CANCELLED, ABORTED -> Kind.UNAVAILABLE;
            case DEADLINE_EXCEEDED -> Kind.TIMEOUT;
            default -> Kind.INTERNAL;
        };
    }

    /** Whether the OCI runtime refused the call, so that a retry would not help. containerd has no code for that. */
    static boolean refused(StatusRuntimeException e) {
        return description(e.getStatus()).contains("OCI runtime ");
    }

    private static String description(Status status) {
        return status.getDescription() == null ? status.getCode().name() : status.getDescription();
    }

    /** Reconnects immediately, without waiting for the backoff. */
    void reconnect() {
        channel.resetConnectBackoff();
    }

    @Override
    public void close() {
        try {
            // The channel needs the event loop to end its calls, and logs an error if the loop has ended first.
            channel.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Its threads end soon; nothing is left that could fail.
        var _ = eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
