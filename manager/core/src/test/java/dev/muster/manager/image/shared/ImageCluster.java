package dev.muster.manager.image.shared;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.api.ReadBlobRequest;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.SharedImage;
import dev.muster.api.UnshareImageRequest;
import dev.muster.api.UnshareImageResponse;
import dev.muster.blob.BlobStore;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.SigningRegistry;
import dev.muster.manager.control.image.ImageShares;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.loop.ImageReconciler;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.Touched;
import dev.muster.pki.Caller;
import dev.muster.pki.PeerIdentity;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Managers with real stores and gRPC on loopback, over one log in memory. Only the test makes their passes. */
final class ImageCluster implements AutoCloseable {
    final ControlFixture fixture = new ControlFixture();
    final SigningRegistry registry = new SigningRegistry();
    final Manager first;
    private final Path root;
    private final List<Manager> running = new ArrayList<>();

    /** Whom the servers take their caller for. */
    private volatile PeerIdentity caller;

    ImageCluster(Path root) throws IOException {
        this.root = root;
        // Files have real times.
        fixture.now = Instant.now();
        first = start(ControlFixture.MANAGER);
    }

    enum Copies {
        TAKEN,
        UNKNOWN,
        NEVER_READ
    }

    final class Manager {
        final String id;
        final Path directory;
        final ImageStore store;
        final ImageShares shares;
        final Server server;
        volatile long spareBytes = 1L << 40;

        /** What becomes of a copy that another manager sends during an upload. */
        volatile Copies copies = Copies.TAKEN;

        final List<ReadBlobRequest> reads = new CopyOnWriteArrayList<>();

        Manager(String id) throws IOException {
            this.id = id;
            directory = root.resolve(id);
            var log = fixture.log;
            var blobs = new BlobStore(directory, ImageStore.RESERVE_BYTES, () -> ImageStore.RESERVE_BYTES + spareBytes);
            store = new ImageStore(
                    id,
                    blobs,
                    log,
                    log.states(),
                    address -> connect(id, NodeRole.ROLE_MANAGER, address),
                    () -> fixture.now);
            shares = new ImageShares(
                    new Transactions(log, log.states(), registry.signatures(), () -> fixture.now),
                    Optional.of(store),
                    Duration.ZERO);
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(store.service())
                    .intercept(new Identify())
                    .intercept(new Faults(this))
                    .build()
                    .start();
        }

        String address() {
            return "127.0.0.1:" + server.getPort();
        }

        ShareImageResponse share(String name, TestLayer... layers) throws Exception {
            return share(TestLayer.uploaded(shares, name, layers));
        }

        ShareImageResponse share(ShareImageRequest request) throws Exception {
            var response = shares.share(request);
            pass(Duration.ZERO);
            return response.getPending()
                    ? shares.share(request.toBuilder().setRepeat(true).build())
                    : response;
        }

        Path file(String digest) {
            return directory.resolve(digest.replace(':', '/'));
        }

        Path file(TestLayer layer) {
            return file(layer.blob().getDigest());
        }

        List<Path> files() throws IOException {
            try (var all = Files.walk(root)) {
                return all.filter(path -> path.startsWith(directory) && Files.isRegularFile(path))
                        .toList();
            }
        }

        void stop() {
            running.remove(this);
            server.shutdownNow();
            store.close();
        }

        void fail() {
            stop();
            change(id, node -> node.getManagerStatusBuilder().setReachability(Reachability.REACHABILITY_UNREACHABLE));
        }
    }

    private record Faults(Manager manager) implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            if (call.getMethodDescriptor().getType() == MethodDescriptor.MethodType.CLIENT_STREAMING
                    && manager.copies != Copies.TAKEN) {
                if (manager.copies == Copies.UNKNOWN) {
                    call.close(Status.UNIMPLEMENTED, new Metadata());
                }
                return new ServerCall.Listener<>() {};
            }
            return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
                @Override
                public void onMessage(Q message) {
                    if (message instanceof ReadBlobRequest read) {
                        manager.reads.add(read);
                    }
                    super.onMessage(message);
                }
            };
        }
    }

    private final class Identify implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            return Contexts.interceptCall(
                    new Caller(Optional.of(caller), "").within(Context.current()), call, headers, next);
        }
    }

    ManagedChannel connect(String nodeId, NodeRole role, String address) {
        caller = new PeerIdentity(nodeId, role, "c1");
        return NettyChannelBuilder.forTarget(address).usePlaintext().build();
    }

    /** Starts a new manager, or an earlier one on its files. */
    Manager start(String id) throws IOException {
        var manager = new Manager(id);
        running.add(manager);
        if (fixture.state().node(id).isEmpty()) {
            fixture.change(changes -> changes.create(ControlFixture.node(id, id, NodeRole.ROLE_MANAGER)));
        }
        change(id, node -> {
            node.getManagerStatusBuilder()
                    .setAddress(manager.address())
                    .setReachability(Reachability.REACHABILITY_REACHABLE);
            node.getDescriptionBuilder().getPlatformBuilder().setOs("linux").setArchitecture("x86_64");
        });
        return manager;
    }

    void change(String nodeId, Consumer<Node.Builder> how) {
        var node = fixture.state().node(nodeId).orElseThrow().toBuilder();
        how.accept(node);
        fixture.change(changes -> changes.update(node.build()));
    }

    /** Lets time go by, then runs the leader's loop and each manager's pass. */
    void pass(Duration later) throws Exception {
        fixture.now = fixture.now.plus(later);
        fixture.log.propose(decide().changeSets());
        for (var manager : running) {
            manager.store.pass();
        }
    }

    Decision decide() {
        return new ImageReconciler().decide(fixture.state(), fixture.now, new Random(1), Touched.EVERYTHING);
    }

    List<SharedImage> images() {
        return SharedImages.all(fixture.state());
    }

    UnshareImageResponse unshare(String name) {
        return fixture.control
                .images()
                .unshare(UnshareImageRequest.newBuilder().setName(name).build());
    }

    @Override
    public void close() {
        List.copyOf(running).forEach(Manager::stop);
    }
}
