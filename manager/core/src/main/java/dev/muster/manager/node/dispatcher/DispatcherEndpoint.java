package dev.muster.manager.node.dispatcher;

import static java.lang.System.Logger.Level.ERROR;

import dev.muster.api.AnnounceRestartRequest;
import dev.muster.api.AnnounceRestartResponse;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.AssignmentsRequest;
import dev.muster.api.AttachContainersRequest;
import dev.muster.api.AttachContainersResponse;
import dev.muster.api.ChangeSet;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.Durations;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.FindVolumeNeedsRequest;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.HeartbeatResponse;
import dev.muster.api.ReportCsiWorkRequest;
import dev.muster.api.ReportLayersRequest;
import dev.muster.api.ReportLayersResponse;
import dev.muster.api.ReportStorageWorkRequest;
import dev.muster.api.ReportStorageWorkResponse;
import dev.muster.api.ReportVolumesRequest;
import dev.muster.api.ReportVolumesResponse;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.UpdateNodeDescriptionRequest;
import dev.muster.api.UpdateNodeDescriptionResponse;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.api.UpdateTaskStatusResponse;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.service.volume.VolumeNeeds;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.pki.Caller;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC service that agents talk to. Its server identifies the caller ({@link Caller#current}) and has checked
 * the caller's role; calls other than heartbeats block, so give the server an executor of virtual threads. Answers only while this manager
 * leads. Any thread.
 */
public final class DispatcherEndpoint extends DispatcherGrpc.DispatcherImplBase {
    private static final System.Logger LOG = System.getLogger(DispatcherEndpoint.class.getName());

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final RandomGenerator.SplittableGenerator random;
    private final Supplier<Optional<String>> leader;
    private final Supplier<ClusterState> reads;
    private final HeartbeatListener listener;
    private final LeaderWait election;
    private final ExpectedHosts expected;

    /** After a failover, all nodes ask for their assignments at once. Registrations and users must not wait behind them. */
    private final Semaphore firstSets =
            new Semaphore(Math.max(2, Runtime.getRuntime().availableProcessors() / 2), true);

    private final SessionQueue starts = new SessionQueue(SessionQueue.PLACES, SessionQueue.MAX_WAIT);
    private final AtomicReference<@Nullable Dispatcher> current = new AtomicReference<>();

    /**
     * @param random for session ids and jitter; a session id is no secret, as its node's certificate goes with it
     * @param leader HOST:PORT of the leading manager's gRPC endpoint, if it is known
     * @param reads reads with a majority's confirmation, or throws {@link ReadFailedException}
     * @param listener told of the heartbeats that count
     */
    public DispatcherEndpoint(
            InstantSource clock,
            LongSupplier nanoTime,
            RandomGenerator.SplittableGenerator random,
            Supplier<Optional<String>> leader,
            Supplier<ClusterState> reads,
            HeartbeatListener listener) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.random = random;
        this.leader = leader;
        this.reads = reads;
        this.listener = listener;
        this.election = new LeaderWait(this::hasLeader, nanoTime);
        this.expected = new ExpectedHosts(clock, nanoTime);
    }

    /** Call it every few seconds, so that a later leadership can tell an outage from an election. */
    public void watchLeader() {
        if (hasLeader()) {
            expected.sawLeader();
        }
    }

    private boolean hasLeader() {
        return serves() || leader.get().isPresent();
    }

    /** Holds failovers back if this leadership ends an outage. Call it before the term's loops start. Blocks. */
    public void expectHosts(LeaderTerm term) {
        expected.begin(term.states().current(), term.proposer());
    }

    /**
     * Serves agents as long as this leadership lasts. Call it while the term's work is registered.
     *
     * @param eventLoop the thread that serves the nodes' connections. It reads them in turns with its tasks.
     */
    public void begin(LeaderTerm term, Executor eventLoop) {
        // The term's own reads may reuse an earlier confirmation.
        var proposer = new Proposer() {
            @Override
            public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                return term.proposer().propose(changeSets);
            }

            @Override
            public ClusterState read() {
                return reads.get();
            }
        };
        var dispatcher = new Dispatcher(term.states(), proposer, term.term(), clock, nanoTime, random.split(), leader);
        term.own(() -> {
            current.compareAndSet(dispatcher, null);
            dispatcher.close();
        });
        Runnable catchUp = () -> CompletableFuture.runAsync(() -> {}, eventLoop).join();
        term.fork("dispatcher-updates", () -> dispatcher.runUpdates(catchUp));
        term.fork("dispatcher-heartbeats", () -> dispatcher.runHeartbeats(catchUp));
        current.set(dispatcher);
    }

    /** Whether this manager is the one that agents talk to. */
    public boolean serves() {
        return current.get() != null;
    }

    /** Agents that are connected to this manager. */
    public int sessions() {
        var dispatcher = current.get();
        return dispatcher == null ? 0 : dispatcher.sessionIds().size();
    }

    /** Whether the node's agent is registered under this session; used by other services for agents. */
    public boolean isCurrent(String nodeId, String sessionId) {
        var dispatcher = current.get();
        try {
            return dispatcher != null
                    && dispatcher.session(nodeId, sessionId).id().equals(sessionId);
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    @Override
    public void session(SessionRequest request, StreamObserver<SessionMessage> observer) {
        var stream = (ServerCallStreamObserver<SessionMessage>) observer;
        var messageStream = LatestOnlyStream.to(stream);
        var caller = Caller.current();
        election.await();
        try {
            var leading = dispatcher();
            starts.start(
                    () -> {
                        if (Context.current().isCancelled()) {
                            // This must not replace the agent's next session.
                            throw DispatcherStatus.over("the agent has given up");
                        }
                        return dispatcher().register(caller.node().nodeId(), caller.address(), request, messageStream);
                    },
                    leading::registrationWaits);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            messageStream.end(DispatcherStatus.notLeader(leader.get()));
        } catch (StatusRuntimeException e) {
            messageStream.end(e);
        } catch (RuntimeException e) {
            messageStream.end(internal("Session", e));
        }
    }

    @Override
    public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatResponse> observer) {
        answer("Heartbeat", observer, (dispatcher, nodeId) -> {
            var period = dispatcher.heartbeat(nodeId, request.getSessionId());
            if (!request.getIsRepeat()) {
                listener.heard(nodeId, request, period);
            }
            return HeartbeatResponse.newBuilder()
                    .setPeriod(Durations.of(period))
                    .build();
        });
    }

    @Override
    public void announceRestart(AnnounceRestartRequest request, StreamObserver<AnnounceRestartResponse> observer) {
        answer("AnnounceRestart", observer, (dispatcher, nodeId) -> {
            dispatcher.announceRestart(nodeId, Caller.current().address(), request);
            return AnnounceRestartResponse.getDefaultInstance();
        });
    }

    @Override
    public void attachContainers(AttachContainersRequest request, StreamObserver<AttachContainersResponse> observer) {
        answer(
                "AttachContainers",
                observer,
                (dispatcher, nodeId) -> dispatcher.attach(nodeId, request.getSessionId(), request.getWantedList()));
    }

    @Override
    public void reportStorageWork(
            ReportStorageWorkRequest request, StreamObserver<ReportStorageWorkResponse> observer) {
        answer("ReportStorageWork", observer, (dispatcher, nodeId) -> {
            dispatcher.reportWork(nodeId, request.getSessionId(), request.getReport());
            return ReportStorageWorkResponse.getDefaultInstance();
        });
    }

    @Override
    public void reportCsiWork(ReportCsiWorkRequest request, StreamObserver<ReportStorageWorkResponse> observer) {
        answer("ReportCsiWork", observer, (dispatcher, nodeId) -> {
            dispatcher.reportWork(nodeId, request.getSessionId(), request.getReport());
            return ReportStorageWorkResponse.getDefaultInstance();
        });
    }

    @Override
    public void reportVolumes(ReportVolumesRequest request, StreamObserver<ReportVolumesResponse> observer) {
        answer(
                "ReportVolumes",
                observer,
                (dispatcher, nodeId) -> request.hasQuestion()
                        ? volumeNeeds(nodeId, request.getQuestion())
                        : dispatcher.reportVolumes(nodeId, request.getSessionId(), request.getReport()));
    }

    private ReportVolumesResponse volumeNeeds(String nodeId, FindVolumeNeedsRequest question) {
        try {
            // A leader that has been replaced would not know the newest services.
            return ReportVolumesResponse.newBuilder()
                    .setAnswer(new VolumeNeeds(reads.get(), nodeId).of(question))
                    .build();
        } catch (ReadFailedException _) {
            throw DispatcherStatus.notLeader(leader.get());
        }
    }

    @Override
    public void findSource(FindSourceRequest request, StreamObserver<FindSourceResponse> observer) {
        answer(
                "FindSource",
                observer,
                (dispatcher, nodeId) ->
                        dispatcher.layers(nodeId, request.getSessionId()).find(nodeId, request, LayerSources.MAX_WAIT));
    }

    @Override
    public void reportLayers(ReportLayersRequest request, StreamObserver<ReportLayersResponse> observer) {
        answer("ReportLayers", observer, (dispatcher, nodeId) -> {
            dispatcher.layers(nodeId, request.getSessionId()).report(nodeId, request.getLayersList());
            return ReportLayersResponse.getDefaultInstance();
        });
    }

    @Override
    public void updateTaskStatus(UpdateTaskStatusRequest request, StreamObserver<UpdateTaskStatusResponse> observer) {
        answer("UpdateTaskStatus", observer, (dispatcher, nodeId) -> {
            dispatcher.updateTasks(nodeId, request.getSessionId(), request.getUpdatesList());
            return UpdateTaskStatusResponse.getDefaultInstance();
        });
    }

    @Override
    public void updateNodeDescription(
            UpdateNodeDescriptionRequest request, StreamObserver<UpdateNodeDescriptionResponse> observer) {
        answer("UpdateNodeDescription", observer, (dispatcher, nodeId) -> {
            dispatcher.updateDescription(nodeId, request.getSessionId(), request.getDescription());
            return UpdateNodeDescriptionResponse.getDefaultInstance();
        });
    }

    @Override
    public StreamObserver<AssignmentsRequest> assignments(StreamObserver<AssignmentsMessage> observer) {
        return AssignmentsCall.serve(
                (ServerCallStreamObserver<AssignmentsMessage>) observer,
                Caller.current().node().nodeId(),
                this::dispatcher,
                firstSets);
    }

    private Dispatcher dispatcher() {
        var dispatcher = current.get();
        if (dispatcher == null) {
            throw DispatcherStatus.notLeader(leader.get());
        }
        return dispatcher;
    }

    private interface Call<T> {
        T on(Dispatcher dispatcher, String nodeId);
    }

    private <T> void answer(String method, StreamObserver<T> observer, Call<T> call) {
        try {
            var response = call.on(dispatcher(), Caller.current().node().nodeId());
            observer.onNext(response);
            observer.onCompleted();
        } catch (StatusRuntimeException e) {
            observer.onError(e);
        } catch (RuntimeException e) {
            observer.onError(internal(method, e));
        }
    }

    static StatusRuntimeException internal(String method, RuntimeException e) {
        LOG.log(ERROR, "Dispatcher." + method + " failed", e);
        return Status.INTERNAL
                .withDescription("the manager failed; see its log for the reason")
                .asRuntimeException();
    }
}
