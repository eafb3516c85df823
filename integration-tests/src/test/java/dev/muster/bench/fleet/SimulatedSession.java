package dev.muster.bench.fleet;

import dev.muster.api.AssignmentsRequest;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.Durations;
import dev.muster.api.HeartbeatRequest;
import dev.muster.api.HeartbeatResponse;
import dev.muster.api.ListenRequest;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.NodeDescription;
import dev.muster.api.SessionMessage;
import dev.muster.api.SessionRequest;
import dev.muster.api.SubscriptionsRequest;
import dev.muster.api.UpdateTaskStatusRequest;
import dev.muster.worker.agent.LinkFailure;
import dev.muster.worker.agent.ManagerLink;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * One session of a simulated node, with the streams, calls and timeouts of the worker's {@code AgentSession}. The first
 * failure ends it. Only the fleet's thread uses this.
 */
final class SimulatedSession {
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final double JITTER = 0.2;

    /** Leaves the assignments encoded, for {@link ReceivedSet}. */
    private static final MethodDescriptor<AssignmentsRequest, byte[]> ASSIGNMENTS =
            DispatcherGrpc.getAssignmentsMethod().toBuilder(
                            DispatcherGrpc.getAssignmentsMethod().getRequestMarshaller(), new Encoded())
                    .build();

    private final Fleet fleet;
    private final SimulatedNode node;
    private final ManagerLink link;
    private final Channel channel;
    private final DispatcherGrpc.DispatcherStub dispatcher;
    private String id = "";
    private StreamObserver<AssignmentsRequest> acknowledgements;
    private ReceivedSet set;
    private long term;
    private long heartbeats;
    private long answered;
    private boolean reporting;
    private boolean over;

    SimulatedSession(Fleet fleet, SimulatedNode node, ManagerLink link) {
        this.fleet = fleet;
        this.node = node;
        this.link = link;
        this.channel = link.channel();
        this.dispatcher = DispatcherGrpc.newStub(channel);
        this.set = new ReceivedSet(fleet.rows());
    }

    void register(NodeDescription description) {
        dispatcher.session(
                SessionRequest.newBuilder().setDescription(description).build(), answers("session", message -> {
                    node.search.learn(message);
                    if (id.isEmpty()) {
                        begin(message);
                    }
                }));
        fleet.after(link.registrationTimeout(), () -> {
            if (id.isEmpty()) {
                fail("session", Status.DEADLINE_EXCEEDED.asRuntimeException());
            }
        });
    }

    private void begin(SessionMessage first) {
        id = first.getSessionId();
        node.search.registered(id);
        node.joined.complete(true);
        acknowledgements = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(ASSIGNMENTS, CallOptions.DEFAULT), answers("assignments", this::assigned));
        acknowledgements.onNext(AssignmentsRequest.newBuilder()
                .setSessionId(id)
                .addAllKnown(node.tables.known())
                .build());
        NodeChannelGrpc.newStub(channel)
                .listen(ListenRequest.newBuilder().setSessionId(id).build(), answers("calls", _ -> {}));
        LogBrokerGrpc.newStub(channel)
                .subscriptions(
                        SubscriptionsRequest.newBuilder().setSessionId(id).build(), answers("logs", _ -> {}));
        heartbeatAfter(first.getHeartbeatPeriod());
        standByLater();
        report();
    }

    private void standByLater() {
        fleet.after(node.search.beforeStandBy(), () -> {
            if (!over) {
                node.search.standBy();
                standByLater();
            }
        });
    }

    private void assigned(byte[] message) {
        try {
            if (!set.add(message)) {
                return;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean complete = term == 0;
        if (complete) {
            node.tables.replace(set.kept, set.rows);
        } else {
            node.tables.apply(set.rows);
        }
        node.tasks.apply(set.own, complete);
        fleet.received(set.rows.size());
        node.search.assigned(set.generation);
        term = set.generation.getTerm();
        acknowledgements.onNext(AssignmentsRequest.newBuilder()
                .setSessionId(id)
                .setApplied(set.generation)
                .build());
        set = new ReceivedSet(fleet.rows());
    }

    private void heartbeatAfter(com.google.protobuf.Duration given) {
        var period = Durations.positive(given, Duration.ofSeconds(5));
        fleet.after(
                Duration.ofNanos(
                        (long) (period.toNanos() * (1 - JITTER * fleet.random().nextDouble()))),
                () -> {
                    if (over) {
                        return;
                    }
                    var heartbeat = HeartbeatRequest.newBuilder().setSessionId(id);
                    // A real agent measures at half the rate of its heartbeats.
                    if (heartbeats % 2 == 0) {
                        heartbeat.setUsage(node.tasks.usage(heartbeats == 0)).setWholeUsage(heartbeats == 0);
                    }
                    long number = ++heartbeats;
                    fleet.after(ManagerLink.heartbeatLateAfter(period), () -> {
                        if (!over && answered < number) {
                            node.search.heartbeatIsLate();
                        }
                    });
                    dispatcher
                            .withDeadlineAfter(ManagerLink.heartbeatTimeout(period))
                            .heartbeat(heartbeat.build(), answers("heartbeat", this::heartbeatAnswered));
                });
    }

    private void heartbeatAnswered(HeartbeatResponse answer) {
        answered++;
        node.search.heartbeatAnswered();
        heartbeatAfter(answer.getPeriod());
    }

    /** Sends the waiting statuses, one call at a time. */
    void report() {
        if (id.isEmpty() || reporting) {
            return;
        }
        var batch = node.tasks.batch();
        if (batch.isEmpty()) {
            return;
        }
        reporting = true;
        fleet.reported();
        var request = UpdateTaskStatusRequest.newBuilder().setSessionId(id).addAllUpdates(batch);
        dispatcher.withDeadlineAfter(CALL_TIMEOUT).updateTaskStatus(request.build(), answers("statuses", _ -> {
            node.tasks.accepted(batch);
            reporting = false;
            report();
        }));
    }

    long term() {
        return term;
    }

    private <T> StreamObserver<T> answers(String call, Consumer<T> handler) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T answer) {
                if (!over) {
                    fleet.guarded(() -> handler.accept(answer));
                }
            }

            @Override
            public void onError(Throwable failure) {
                fail(call, failure);
            }

            @Override
            public void onCompleted() {
                // Managers end streams only with an error.
            }
        };
    }

    private void fail(String call, Throwable failure) {
        if (!over) {
            close();
            fleet.failed(call + " " + Status.fromThrowable(failure).getCode());
            node.failed(LinkFailure.of(link.address(), failure));
        }
    }

    void close() {
        over = true;
        link.close();
    }

    private static final class Encoded implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                var bytes = new byte[message.available()];
                message.readNBytes(bytes, 0, bytes.length);
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
