package dev.muster.worker.agent;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.AnnounceRestartResponse;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import dev.muster.api.CallAnnouncement;
import dev.muster.api.CallFrame;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.Durations;
import dev.muster.api.Generation;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.HeartbeatResponse;
import dev.muster.api.KnownTable;
import dev.muster.api.ListenRequest;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.Node;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeStatus;
import dev.muster.api.Peer;
import dev.muster.api.PublishRequest;
import dev.muster.api.PublishResponse;
import dev.muster.api.ReportVolumesRequest;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.ReportedVolume;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.api.UpdateNodeDescriptionRequest;
import dev.muster.api.UpdateNodeDescriptionResponse;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.UpdateTaskStatusResponse;
import dev.muster.api.log.LogRuns;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.TlsContexts;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A manager's dispatcher and log broker, played by a test, behind real mutual TLS on loopback. */
public final class FakeManager implements AutoCloseable {
    private static final String CLUSTER = "cluster1";
    private static final Metadata.Key<String> LEADER =
            Metadata.Key.of("muster-leader", Metadata.ASCII_STRING_MARSHALLER);

    /** The authority of one cluster. */
    public static final class Cluster {
        private final SecureRandom random = new SecureRandom();
        private final CertificateAuthority authority =
                CertificateAuthority.create(random, InstantSource.system().instant());

        public TlsContexts tls(String nodeId, NodeRole role) {
            var identity = authority.selfIssue(
                    new PeerIdentity(nodeId, role, CLUSTER),
                    InstantSource.system().instant(),
                    Duration.ofDays(1));
            return new TlsContexts(identity, InstantSource.system());
        }
    }

    public final List<SessionRequest> sessions = new CopyOnWriteArrayList<>();
    public final List<UpdateTaskStatusRequest> statuses = new CopyOnWriteArrayList<>();
    /** The volumes that were reported with files before each of those requests. */
    public final List<Set<String>> filledAtStatus = new CopyOnWriteArrayList<>();

    private final Set<String> filled = ConcurrentHashMap.newKeySet();

    /** What each agent said it has when it opened its assignments. */
    public final List<List<KnownTable>> known = new CopyOnWriteArrayList<>();

    public final List<Generation> acknowledged = new CopyOnWriteArrayList<>();
    public final List<UpdateNodeDescriptionRequest> descriptions = new CopyOnWriteArrayList<>();
    public final List<PublishRequest> published = new CopyOnWriteArrayList<>();
    /** Heartbeats that told what the node uses. */
    public final List<HeartbeatRequest> usages = new CopyOnWriteArrayList<>();

    /** Conversations with nodes that accept a call. */
    public final BlockingQueue<Conversation<CallFrame, CallFrame>> accepted = new LinkedBlockingQueue<>();

    /** The streams of announcements that agents have opened. */
    public final BlockingQueue<StreamObserver<CallAnnouncement>> listeners = new LinkedBlockingQueue<>();

    /** The connections that have been opened, and those that have ended. */
    public final AtomicInteger handshakes = new AtomicInteger();

    public final AtomicInteger hangUps = new AtomicInteger();

    public final List<AnnounceRestartRequest> restarts = new CopyOnWriteArrayList<>();
    public final AtomicInteger heartbeats = new AtomicInteger();
    public volatile Duration period = Duration.ofMillis(200);
    public volatile Duration answeredPeriod = Duration.ZERO;
    public volatile List<Peer> managers = List.of();
    public volatile Optional<String> redirect = Optional.empty();
    public volatile Optional<Status> refusal = Optional.empty();

    /** Whether it lacks the calls that came with the last release. */
    public volatile boolean tooOld;

    public final AtomicInteger failingStatusCalls = new AtomicInteger();
    public volatile boolean silent;
    /** Runs before a node's new description is answered. */
    public volatile Runnable beforeDescribed = () -> {};

    public volatile String nodeAddress = "127.0.0.1";

    volatile Runnable beforeHeartbeat = () -> {};
    final FakeFollower follower = new FakeFollower();

    private final Server server;
    private final AtomicInteger sessionNumber = new AtomicInteger();
    private volatile StreamObserver<SessionMessage> session;
    private volatile StreamObserver<AssignmentsMessage> assignments;
    private volatile StreamObserver<SubscriptionMessage> subscriptions;

    public FakeManager(Cluster cluster, int port) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .sslContext(cluster.tls("manager1", NodeRole.ROLE_MANAGER).server())
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes connection) {
                        handshakes.incrementAndGet();
                        return connection;
                    }

                    @Override
                    public void transportTerminated(Attributes connection) {
                        hangUps.incrementAndGet();
                    }
                })
                .addService(new Dispatcher())
                .addService(new Broker())
                .addService(new Calls())
                .addService(follower)
                .intercept(follower)
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .build()
                .start();
    }

    public String address() {
        return "127.0.0.1:" + server.getPort();
    }

    public int port() {
        return server.getPort();
    }

    /** Whether an agent has opened its assignments' stream. */
    public boolean hasAssignments() {
        return assignments != null;
    }

    public boolean hasSubscriptions() {
        return subscriptions != null;
    }

    public void assign(AssignmentsMessage message) {
        assignments.onNext(message);
    }

    public void tell(SessionMessage.Builder message) {
        session.onNext(message.build());
    }

    public void subscribe(SubscriptionMessage message) {
        subscriptions.onNext(message);
    }

    /** Ends the session, like a manager that has forgotten it. */
    public void dropSession() {
        var former = session;
        forgetStreams();
        former.onError(Status.ABORTED.withDescription("session over").asRuntimeException());
    }

    /** As if no agent had ever connected: what the next one opens is its own. */
    public void forgetStreams() {
        session = null;
        assignments = null;
        subscriptions = null;
    }

    public SessionMessage.Builder message() {
        return SessionMessage.newBuilder()
                .setSessionId("session-" + sessionNumber.get())
                .setHeartbeatPeriod(Durations.of(period))
                .setDataPathPort(4789)
                .addAllManagers(managers)
                .setNode(Node.newBuilder()
                        .setId("node1")
                        .setStatus(NodeStatus.newBuilder().setAddress(nodeAddress)));
    }

    @Override
    public void close() {
        server.shutdownNow();
        try {
            server.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Dispatcher extends DispatcherGrpc.DispatcherImplBase {
        @Override
        public void announceRestart(AnnounceRestartRequest request, StreamObserver<AnnounceRestartResponse> responses) {
            if (!redirected(responses)) {
                restarts.add(request);
                responses.onNext(AnnounceRestartResponse.getDefaultInstance());
                responses.onCompleted();
            }
        }

        private boolean redirected(StreamObserver<?> responses) {
            var leader = redirect;
            leader.ifPresent(address -> {
                var trailers = new Metadata();
                trailers.put(LEADER, address);
                responses.onError(Status.FAILED_PRECONDITION
                        .withDescription("not the leader")
                        .asRuntimeException(trailers));
            });
            return leader.isPresent();
        }

        @Override
        public void session(SessionRequest request, StreamObserver<SessionMessage> responses) {
            sessions.add(request);
            if (silent || redirected(responses)) {
                return;
            }
            if (refusal.isPresent()) {
                responses.onError(refusal.get().asRuntimeException());
                return;
            }
            sessionNumber.incrementAndGet();
            session = responses;
            responses.onNext(message().build());
        }

        @Override
        public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatResponse> response) {
            beforeHeartbeat.run();
            heartbeats.incrementAndGet();
            if (request.hasUsage()) {
                usages.add(request);
            }
            var answer = period;
            answeredPeriod = answer;
            response.onNext(HeartbeatResponse.newBuilder()
                    .setPeriod(Durations.of(answer))
                    .build());
            response.onCompleted();
        }

        @Override
        public StreamObserver<AssignmentsRequest> assignments(StreamObserver<AssignmentsMessage> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(AssignmentsRequest request) {
                    if (request.hasApplied()) {
                        acknowledged.add(request.getApplied());
                    } else {
                        known.add(request.getKnownList());
                        assignments = responses;
                    }
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }

        @Override
        public void updateTaskStatus(
                UpdateTaskStatusRequest request, StreamObserver<UpdateTaskStatusResponse> response) {
            if (failingStatusCalls.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                response.onError(Status.UNAVAILABLE.withDescription("no quorum").asRuntimeException());
                return;
            }
            filledAtStatus.add(Set.copyOf(filled));
            statuses.add(request);
            response.onNext(UpdateTaskStatusResponse.getDefaultInstance());
            response.onCompleted();
        }

        @Override
        public void reportVolumes(ReportVolumesRequest request, StreamObserver<ReportVolumesResponse> response) {
            if (tooOld) {
                super.reportVolumes(request, response);
                return;
            }
            request.getReport().getVolumesList().stream()
                    .filter(volume -> volume.getContent() == ReportedVolume.Content.FILLED)
                    .forEach(volume -> filled.add(volume.getName()));
            response.onNext(ReportVolumesResponse.newBuilder().setStored(true).build());
            response.onCompleted();
        }

        @Override
        public void updateNodeDescription(
                UpdateNodeDescriptionRequest request, StreamObserver<UpdateNodeDescriptionResponse> response) {
            beforeDescribed.run();
            descriptions.add(request);
            response.onNext(UpdateNodeDescriptionResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    private final class Broker extends LogBrokerGrpc.LogBrokerImplBase {
        @Override
        public void subscriptions(SubscriptionsRequest request, StreamObserver<SubscriptionMessage> responses) {
            subscriptions = responses;
        }

        @Override
        public StreamObserver<PublishRequest> publish(StreamObserver<PublishResponse> response) {
            return new StreamObserver<>() {
                @Override
                public void onNext(PublishRequest request) {
                    published.add(request.toBuilder()
                            .clearMessages()
                            .addAllMessages(LogRuns.restored(request.getMessagesList()))
                            .build());
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {
                    response.onNext(PublishResponse.getDefaultInstance());
                    response.onCompleted();
                }
            };
        }
    }

    private final class Calls extends NodeChannelGrpc.NodeChannelImplBase {
        @Override
        public void listen(ListenRequest request, StreamObserver<CallAnnouncement> responses) {
            listeners.add(responses);
        }

        @Override
        public StreamObserver<CallFrame> accept(StreamObserver<CallFrame> requests) {
            var conversation = GrpcConversation.<CallFrame, CallFrame>serve(requests);
            accepted.add(conversation);
            return conversation.requests();
        }
    }
}
