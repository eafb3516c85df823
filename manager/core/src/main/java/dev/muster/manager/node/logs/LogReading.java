package dev.muster.manager.node.logs;

import dev.muster.api.LogOptions;
import dev.muster.api.LogPlace;
import dev.muster.api.NodeState;
import dev.muster.api.PublishRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.log.LogMerge;
import dev.muster.api.log.LogOrder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.NodeName;
import dev.muster.rpc.Responses;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves one reader: asks the nodes, forwards their lines, oldest first, and gives up on nodes that do not respond. Every wait has a
 * timeout. One thread.
 */
final class LogReading implements AutoCloseable {
    /** An agent that has lost its connection reconnects within this time, if it reconnects soon at all. */
    static final Duration CONNECT_BOUND = Duration.ofSeconds(5);

    /** A node that reads a log from disk finds a line, or the end, within this time. */
    static final Duration SILENCE_BOUND = Duration.ofSeconds(15);

    /** The maximum number of retries for a node whose stream breaks, without a line from it in between. */
    private static final int MAX_BREAKS = 3;

    /** A follower waits this long for a node's older lines, so that a slow node does not hold up the others. */
    static final Duration ORDER_BOUND = Duration.ofSeconds(2);

    /** A node may send more only when less than this of its lines waits for other nodes. */
    private static final int BATCH_BYTES = 64 * 1024;

    /** With hundreds of nodes, the order gives way to this limit. */
    private static final int MAX_WAITING_BYTES = 32 << 20;

    private static final Duration KEEPALIVE = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(250);

    private final LogBroker broker;
    private final LogSubscription subscription;
    private final ClusterStates states;
    private final ClusterStates.Subscription updates;
    private final LongSupplier nanoTime;
    private final Responses<ServiceLogsResponse> sink;
    private final Map<String, Progress> nodes = new TreeMap<>();
    private final Set<NodeFeed> feeds = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final LogMerge lines = new LogMerge();
    private long lastSentNanos;

    /** The time spent on a slow reader, which does not count as silence of the nodes. */
    private long blockedNanos;

    /** The state of the request to one node. */
    private enum Step {
        /** The node is not connected, or must be asked again. */
        WAITING,
        /** The node has been told what to send. */
        ASKED,
        /** The node has sent all its lines. */
        DONE,
        /** The node is given up, unless it reconnects while the reader still follows. */
        MISSING
    }

    /** The progress of reading from one node. */
    private static final class Progress {
        private Step step = Step.WAITING;
        private long sinceNanos;
        private int breaks;

        /** Whether the lines of other nodes wait for this one's. */
        private boolean inOrder;

        /** One entry for each request that has not been answered with a grant. */
        private final List<NodeFeed> awaitingCredit = new ArrayList<>();

        private @Nullable AgentLink link;
        private final Map<String, LogPlace> last = new TreeMap<>();

        private Progress(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }

        private void move(Step to, long nowNanos) {
            step = to;
            sinceNanos = nowNanos;
        }
    }

    LogReading(
            LogBroker broker,
            LogSubscription subscription,
            ClusterStates states,
            LongSupplier nanoTime,
            Responses<ServiceLogsResponse> sink) {
        this.broker = broker;
        this.subscription = subscription;
        this.states = states;
        this.updates = states.subscribe();
        this.nanoTime = () -> nanoTime.getAsLong() - blockedNanos;
        this.sink = sink;
        this.lastSentNanos = nanoTime.getAsLong();
    }

    void run() throws IOException, InterruptedException {
        join(updates.seen());
        nodes.values().forEach(progress -> progress.inOrder = options().getInOrder());
        if (nodes.isEmpty()) {
            problems.addAll(LogTargets.reasonsToWait(updates.seen(), subscription.selector()));
        }
        while (!over()) {
            updates.poll()
                    .filter(update -> LogTargets.affected(update.touched(), subscription.selector()))
                    .ifPresent(update -> join(update.after()));
            for (var entry : nodes.entrySet()) {
                advance(entry.getKey(), entry.getValue());
                expect(entry.getKey(), entry.getValue());
            }
            forward(MAX_WAITING_BYTES);
            if (options().getFollow()) {
                warn(false);
            }
            if (!over()) {
                var event = subscription.poll(POLL.toNanos());
                if (event.isPresent()) {
                    handle(event.get());
                } else if (since(lastSentNanos).compareTo(KEEPALIVE) >= 0) {
                    send(ServiceLogsResponse.getDefaultInstance());
                }
            }
        }
        forward(0);
        boolean leaderChanged = subscription.ended();
        if (leaderChanged) {
            problems.add("the manager lost its leadership");
        }
        warn(leaderChanged);
    }

    @Override
    public void close() {
        updates.close();
        nodes.forEach((nodeId, progress) -> {
            if (progress.step == Step.ASKED) {
                broker.agent(nodeId).ifPresent(agent -> agent.send(subscription.close()));
            }
        });
        feeds.forEach(NodeFeed::end);
    }

    private boolean over() {
        return subscription.ended() || (!options().getFollow() && allSettled());
    }

    private boolean allSettled() {
        return nodes.values().stream()
                .allMatch(progress -> progress.step == Step.DONE || progress.step == Step.MISSING);
    }

    private void join(ClusterState state) {
        long now = nanoTime.getAsLong();
        for (var nodeId : LogTargets.nodes(state, subscription.selector())) {
            nodes.computeIfAbsent(nodeId, _ -> new Progress(now));
        }
    }

    private void expect(String nodeId, Progress progress) {
        boolean settled = progress.step == Step.DONE || progress.step == Step.MISSING;
        if (settled || (options().getFollow() && since(progress.sinceNanos).compareTo(ORDER_BOUND) >= 0)) {
            progress.inOrder = false;
        }
        lines.expect(nodeId, progress.inOrder);
    }

    /** Sends the lines whose turn has come, and as many others as are over the limit. Then the nodes may send more. */
    private void forward(int maxWaitingBytes) throws IOException {
        while (lines.isReady() || lines.bytes() > maxWaitingBytes) {
            var response = ServiceLogsResponse.newBuilder();
            long before = lines.bytes();
            while ((lines.isReady() || lines.bytes() > maxWaitingBytes) && before - lines.bytes() < BATCH_BYTES) {
                response.addMessages(lines.take());
            }
            long began = nanoTime.getAsLong();
            sink.send(response.build());
            blockedNanos += nanoTime.getAsLong() - began;
            lastSentNanos = began;
        }
        nodes.forEach((nodeId, progress) -> {
            if (!progress.awaitingCredit.isEmpty() && lines.bytesOf(nodeId) < BATCH_BYTES) {
                progress.awaitingCredit.forEach(NodeFeed::grant);
                progress.awaitingCredit.clear();
            }
        });
    }

    private void advance(String nodeId, Progress progress) {
        if (progress.step == Step.ASKED && !progress.awaitingCredit.isEmpty()) {
            // It is not silent: it has to wait for other nodes.
            progress.sinceNanos = nanoTime.getAsLong();
        }
        var agent = broker.agent(nodeId);
        if (progress.step == Step.ASKED && !agent.equals(Optional.ofNullable(progress.link))) {
            progress.move(Step.WAITING, nanoTime.getAsLong());
        }
        switch (progress.step) {
            case WAITING -> {
                if (agent.isPresent()) {
                    ask(nodeId, progress, agent.get());
                } else if (isDown(nodeId) || since(progress.sinceNanos).compareTo(CONNECT_BOUND) >= 0) {
                    miss(nodeId, progress, "node " + name(nodeId) + " is not available");
                }
            }
            case ASKED -> {
                if (!options().getFollow() && since(progress.sinceNanos).compareTo(SILENCE_BOUND) >= 0) {
                    miss(nodeId, progress, "node " + name(nodeId) + " does not respond");
                }
            }
            case MISSING, DONE -> {
                boolean returned = agent.isPresent() && !agent.equals(Optional.ofNullable(progress.link));
                if (options().getFollow() && returned) {
                    progress.breaks = 0;
                    ask(nodeId, progress, agent.get());
                }
            }
        }
    }

    private void ask(String nodeId, Progress progress, AgentLink agent) {
        var question = NodeLogRequest.of(states.current(), nodeId, options(), progress.last);
        progress.link = agent;
        progress.move(Step.ASKED, nanoTime.getAsLong());
        agent.send(subscription.begin().toBuilder().setOptions(question).build());
    }

    private void handle(NodeFeed.Event event) throws IOException {
        switch (event) {
            case NodeFeed.Sent(var nodeId, var feed, var request) -> {
                var progress = nodes.get(nodeId);
                if (progress == null) {
                    feed.end();
                } else {
                    feeds.add(feed);
                    took(nodeId, progress, feed, request);
                }
            }
            case NodeFeed.Over(var nodeId, var feed, var why) -> {
                boolean known = feeds.remove(feed);
                var progress = nodes.get(nodeId);
                if (known && progress != null && progress.step == Step.ASKED) {
                    brokeOff(nodeId, progress, why);
                }
            }
            case NodeFeed.Changed _ -> {}
        }
    }

    private void took(String nodeId, Progress progress, NodeFeed feed, PublishRequest request) throws IOException {
        if (request.getMessagesCount() > 0) {
            request.getMessagesList().forEach(message -> lines.add(nodeId, message));
            progress.breaks = 0;
            var tasks = new HashSet<String>();
            for (var message : request.getMessagesList().reversed()) {
                if (tasks.add(message.getContext().getTaskId())) {
                    progress.last.put(message.getContext().getTaskId(), LogOrder.of(message));
                }
            }
        }
        if (!request.getError().isEmpty()) {
            problems.add("node " + name(nodeId) + ": " + request.getError());
        }
        progress.sinceNanos = nanoTime.getAsLong();
        progress.inOrder &= request.getInOrder();
        if (request.getDone()) {
            progress.move(Step.DONE, nanoTime.getAsLong());
            feeds.remove(feed);
            feed.end();
        } else {
            progress.awaitingCredit.add(feed);
        }
    }

    private void brokeOff(String nodeId, Progress progress, String why) {
        progress.breaks++;
        if (progress.breaks > MAX_BREAKS) {
            miss(nodeId, progress, "node " + name(nodeId) + " stopped responding: " + why);
        } else {
            progress.move(Step.WAITING, nanoTime.getAsLong());
        }
    }

    private void miss(String nodeId, Progress progress, String problem) {
        progress.move(Step.MISSING, nanoTime.getAsLong());
        progress.link = broker.agent(nodeId).orElse(null);
        problems.add(problem);
    }

    private void warn(boolean leaderChanged) throws IOException {
        if (!problems.isEmpty()) {
            var warning = String.join(", ", problems);
            problems.clear();
            send(ServiceLogsResponse.newBuilder()
                    .setWarning(warning)
                    .setLeaderChanged(leaderChanged)
                    .build());
        }
    }

    private void send(ServiceLogsResponse response) throws IOException {
        sink.send(response);
        lastSentNanos = nanoTime.getAsLong();
    }

    private LogOptions options() {
        return subscription.begin().getOptions();
    }

    private boolean isDown(String nodeId) {
        return states.current()
                .node(nodeId)
                .map(node -> node.getStatus().getState() == NodeState.NODE_DOWN)
                .orElse(true);
    }

    private String name(String nodeId) {
        return NodeName.of(states.current(), nodeId);
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }
}
