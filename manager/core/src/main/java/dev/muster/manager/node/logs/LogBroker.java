package dev.muster.manager.node.logs;

import dev.muster.api.Ids;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.log.LogOrder;
import dev.muster.manager.loop.LeaderTerm;
import dev.muster.manager.state.ClusterStates;
import dev.muster.rpc.Responses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Connects readers of logs with agents. Agents connect to the leader. Each reader's subscription goes to the nodes that
 * have the requested logs, and their lines go to the reader. Any thread.
 */
public final class LogBroker {
    /** Each reader costs one thread per task on every node that it reads from. */
    static final int MAX_READERS = 200;

    private final ClusterStates states;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;
    private final Map<String, AgentLink> agents = new HashMap<>();
    private final Map<String, LogSubscription> subscriptions = new HashMap<>();
    private @Nullable LeaderTerm term;

    /** @param random must be unguessable: a node that knows a subscription's id can send to its reader */
    public LogBroker(ClusterStates states, LongSupplier nanoTime, RandomGenerator random) {
        this.states = states;
        this.nanoTime = nanoTime;
        this.random = random;
    }

    /** Serves as long as this leadership lasts. Call it while the term is being set up. */
    public void begin(LeaderTerm leadership) {
        synchronized (this) {
            term = leadership;
        }
        leadership.own(() -> end(leadership));
    }

    /**
     * Reads until every node has sent all its lines, or without end if the options say follow. Blocks. Reports the
     * nodes whose logs are missing: at the end or, when following, as soon as that is known. While no lines arrive, it
     * sends an empty response periodically, which is the only way to notice that the reader has disconnected. Ends
     * early if the thread is interrupted.
     *
     * @param selector names objects by id
     * @throws IOException from the sink
     */
    public void read(LogSelector selector, LogOptions options, Responses<ServiceLogsResponse> sink) throws IOException {
        if (isSearch(options) || LogOrder.isNarrowed(selector)) {
            sink.send(ServiceLogsResponse.newBuilder().setSearched(true).build());
        }
        var subscription = new LogSubscription(newId(), selector, options);
        var refusal = add(subscription);
        if (refusal.isPresent()) {
            sink.send(refusal.get().build());
            return;
        }
        try (var reading = new LogReading(this, subscription, states, nanoTime, sink)) {
            reading.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            remove(subscription);
        }
    }

    /** An agent is ready to be told what to send. */
    void connect(String nodeId, AgentLink link) {
        List<LogSubscription> readers;
        AgentLink earlier;
        synchronized (this) {
            if (term == null) {
                link.end("this manager is not the leader");
                return;
            }
            earlier = agents.put(nodeId, link);
            readers = List.copyOf(subscriptions.values());
        }
        if (earlier != null) {
            earlier.end("node " + nodeId + " has opened another stream of subscriptions");
        }
        readers.forEach(reader -> reader.add(new NodeFeed.Changed()));
    }

    synchronized void disconnect(String nodeId, AgentLink link) {
        if (agents.remove(nodeId, link)) {
            subscriptions.values().forEach(reader -> reader.add(new NodeFeed.Changed()));
        }
    }

    /** Whether the reader expects {@code ServiceLogsResponse.searched} for these options. */
    private static boolean isSearch(LogOptions options) {
        return options.hasUntil()
                || !options.getPattern().isEmpty()
                || options.getAround() > 0
                || options.hasBefore()
                || options.getAfterCount() > 0;
    }

    synchronized Optional<AgentLink> agent(String nodeId) {
        return Optional.ofNullable(agents.get(nodeId));
    }

    /** The subscription with this id; empty if its reader has finished. */
    synchronized Optional<LogSubscription> subscription(String id) {
        return Optional.ofNullable(subscriptions.get(id));
    }

    private void end(LeaderTerm leadership) {
        var links = new ArrayList<AgentLink>();
        synchronized (this) {
            if (term != leadership) {
                return;
            }
            term = null;
            links.addAll(agents.values());
            agents.clear();
            subscriptions.values().forEach(LogSubscription::end);
        }
        links.forEach(link -> link.end("this manager is not the leader"));
    }

    /** Returns the reason why the subscription is refused; empty if it was added. */
    private synchronized Optional<ServiceLogsResponse.Builder> add(LogSubscription subscription) {
        var refusal = ServiceLogsResponse.newBuilder();
        if (term == null) {
            return Optional.of(refusal.setLeaderChanged(true).setWarning("no logs: this manager is not the leader"));
        }
        if (subscriptions.size() >= MAX_READERS) {
            return Optional.of(
                    refusal.setWarning("no logs: " + MAX_READERS + " other clients are reading logs; try again later"));
        }
        subscriptions.put(subscription.id(), subscription);
        return Optional.empty();
    }

    private synchronized void remove(LogSubscription subscription) {
        subscriptions.remove(subscription.id());
    }

    private synchronized String newId() {
        return Ids.create(random);
    }
}
