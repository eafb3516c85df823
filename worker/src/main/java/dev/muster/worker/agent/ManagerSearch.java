package dev.muster.worker.agent;

import dev.muster.api.Durations;
import dev.muster.api.Generation;
import dev.muster.api.LeaderNotice;
import dev.muster.api.Peer;
import dev.muster.api.SessionMessage;
import dev.muster.pki.NodeIdentity;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which manager an agent tries next, directly or as a relay, and how long it waits before that. It ends a link
 * when there is a better one. Never blocks. Any thread.
 */
public final class ManagerSearch {
    private static final System.Logger LOG = System.getLogger(ManagerSearch.class.getName());

    private final ManagerDirectory directory;
    private final ManagerChannels channels;
    private final ReconnectPauses backoff;
    private final LongSupplier nanoClock;
    private final RelayChoice relays;
    private Leadership newest = Leadership.NONE;

    /** The leader, if the next attempt must go there. */
    private String preferred = "";

    private String neededRelay = "";
    private long directRetryNanos;

    // The latest attempt, and its session.
    private String address = "";
    private RelayRequest request = new RelayRequest("");
    private @Nullable ManagerLink link;
    private String sessionId = "";
    private boolean registered;
    private long registeredNanos;

    /**
     * @param seeds addresses that are always tried first, such as a manager on this host
     * @param open opens a channel to HOST:PORT, with the node's current identity
     */
    public ManagerSearch(
            List<String> seeds,
            Function<String, ManagedChannel> open,
            Supplier<NodeIdentity> identity,
            LongSupplier nanoClock,
            RandomGenerator random) {
        this(new ManagerDirectory(seeds), new ManagerChannels(open, identity), new ReconnectPauses(random), nanoClock);
    }

    ManagerSearch(
            ManagerDirectory directory, ManagerChannels channels, ReconnectPauses backoff, LongSupplier nanoClock) {
        this.directory = directory;
        this.channels = channels;
        this.backoff = backoff;
        this.relays = new RelayChoice(channels);
        this.nanoClock = nanoClock;
    }

    /** Notes what a session has said about the managers. */
    public synchronized void learn(SessionMessage session) {
        backoff.growUpTo(Durations.positive(session.getMaxRetryPause(), ReconnectPauses.MAX_DURATION));
        directory.learn(session.getManagersList().stream()
                .sorted(Comparator.comparing(Peer::getNodeId))
                .map(Peer::getAddress)
                .toList());
    }

    /** The link for the next attempt. */
    public synchronized ManagerLink next() {
        if (!preferred.isEmpty()) {
            relays.end();
            address = preferred;
            preferred = "";
        } else if (relays.hasNext()) {
            address = relays.next();
        } else {
            relays.end();
            address = directory.next();
        }
        request = new RelayRequest(relays.unreachable());
        link = channels.link(address, request);
        return link;
    }

    /** A link for a call after the last session. It is relayed if that session was. */
    synchronized ManagerLink linkTo(String manager) {
        return channels.link(manager, new RelayRequest(relays.unreachable()));
    }

    /** The attempt has become a session. */
    public synchronized void registered(String id) {
        directory.connected();
        backoff.registered();
        sessionId = id;
        registered = true;
        registeredNanos = nanoClock.getAsLong();
        relays.forgetRepeats();
        if (request.granted()) {
            directRetryNanos = registeredNanos + backoff.beforeDirectRetry().toNanos();
        } else {
            relays.end();
            neededRelay = "";
        }
    }

    /** The session's manager, for people. */
    synchronized String path() {
        return request.granted() ? relays.unreachable() + " through " + address : address;
    }

    /** HOST:PORT of the manager without which this node has not reached the leader for a while; otherwise empty. */
    synchronized String neededRelay() {
        return neededRelay;
    }

    /** The session has brought assignments, so only a later leader than theirs is news. */
    public synchronized void assigned(Generation generation) {
        if (newest.olderThan(Leadership.of(generation))) {
            newest = Leadership.of(generation);
        }
    }

    private synchronized void announced(LeaderNotice notice) {
        var leadership = new Leadership(notice.getEpoch(), notice.getTerm());
        if (!newest.olderThan(leadership)) {
            return;
        }
        newest = leadership;
        var leader = notice.getAddress();
        if (link == null || !leader.equals(request.granted() ? relays.unreachable() : address)) {
            moveTo(leader, "the new leader is " + leader);
        }
    }

    private void moveTo(String manager, String why) {
        preferred = manager;
        neededRelay = "";
        if (link != null) {
            link.abort(why);
        }
    }

    /**
     * Repeats the heartbeat through the other managers. The session stays until it fails by itself: the kernel tells a
     * cut link from a busy leader.
     */
    public synchronized void heartbeatIsLate() {
        relays.repeatHeartbeat(sessionId, others());
    }

    public synchronized void heartbeatAnswered() {
        relays.forgetRepeats();
    }

    /** The pause before each call of {@link #standBy}. */
    public synchronized Duration beforeStandBy() {
        return backoff.beforeStandBy();
    }

    /** Keeps a connection to each of the other managers, and leaves a relay that is not needed. Call it during a session. */
    public synchronized void standBy() {
        if (request.granted()) {
            retryDirectly(relays.unreachable());
        }
        channels.standBy(directory.known(), address, this::announced);
    }

    private void retryDirectly(String leader) {
        long now = nanoClock.getAsLong();
        boolean due = now - directRetryNanos >= 0;
        if (channels.isOpen(leader)) {
            neededRelay = "";
            if (due && !request.servesUsers()) {
                moveTo(leader, "the leader answers directly again");
            }
        } else if (due) {
            if (neededRelay.isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "this node does not reach the leader {0} directly: check the network",
                        leader);
            }
            neededRelay = address;
            directRetryNanos = now + backoff.beforeDirectRetry().toNanos();
            // A new channel connects without gRPC's backoff.
            channels.close(leader);
        }
    }

    /** Ends a session whose connection cannot work any more. */
    void requireSource() {
        if (channels.lostSource()) {
            throw new LinkFailure("this host no longer has the address that the connection came from");
        }
    }

    /** The attempt or its session has failed. Returns the pause before the next attempt. */
    public synchronized Duration failed(LinkFailure failure) {
        boolean lost = registered;
        registered = false;
        link = null;
        boolean moved = channels.lostSource();
        boolean cut = failure.unanswered() && (!channels.isOpen(address) || (lost && relays.hasProven()));
        if (moved) {
            reconnect();
        } else if (cut || failure.refused() || !channels.isConnected(address)) {
            channels.close(address);
        }
        // When sessions keep failing quickly, the pause between them grows.
        if (lost && nanoClock.getAsLong() - registeredNanos > ReconnectPauses.MAX_DURATION.toNanos()) {
            backoff.reset();
        }
        if (!preferred.isEmpty()) {
            return backoff.beforeFollowing();
        }
        var leader = failure.leader().filter(named -> !named.equals(relays.unreachable()));
        if (leader.isPresent()) {
            relays.end();
            if (directory.follow(leader.get())) {
                return backoff.beforeFollowing();
            }
        } else if (failure.refused()) {
            relays.end();
            backoff.slowDown();
        } else if (!moved) {
            chooseOthers(lost, cut);
        }
        if (relays.hasNext() && (!lost || relays.hasProven())) {
            return backoff.beforeFollowing();
        }
        var pause = failure.electing() ? backoff.pause(ReconnectPauses.ELECTION) : backoff.pause();
        return lost && pause.compareTo(ReconnectPauses.AFTER_LOSS) < 0 ? backoff.afterLoss() : pause;
    }

    private void reconnect() {
        LOG.log(System.Logger.Level.INFO, "this host has lost an address: connecting to the managers again");
        channels.closeAll();
        relays.end();
        // The seeds may be in the network that this host has left.
        var known = directory.known();
        (known.contains(address) ? Optional.of(address) : known.stream().findFirst()).ifPresent(directory::follow);
    }

    /** Managers stand for election in the order of their ids, so the first is asked. If it loses, it names the winner. */
    private void chooseOthers(boolean lost, boolean cut) {
        var unreachable = relays.unreachable();
        if (unreachable.isEmpty()) {
            if (cut) {
                // A node that has just joined knows only its seeds.
                relays.begin(
                        address,
                        lost
                                ? others()
                                : directory.all().stream()
                                        .filter(channels::isConnected)
                                        .toList());
            } else if (lost) {
                others().stream().filter(channels::isConnected).findFirst().ifPresent(directory::follow);
            }
        } else if (channels.isConnected(unreachable)) {
            preferred = unreachable;
        } else if (lost) {
            relays.begin(
                    unreachable,
                    Stream.concat(others().stream(), Stream.of(address)).toList());
        } else if (cut && !sessionId.isEmpty()) {
            // Several links are cut. To wait for each in turn would take longer than the leader waits for this node.
            heartbeatIsLate();
        }
    }

    private List<String> others() {
        return directory.known().stream()
                .filter(other -> !other.equals(address))
                .toList();
    }

    /** The attempt has failed for a reason on this node. Returns the pause before the next attempt. */
    synchronized Duration failedHere() {
        registered = false;
        link = null;
        return backoff.pause();
    }

    /** Closes all connections. The next attempt opens a new one. */
    public synchronized void disconnect() {
        channels.closeAll();
    }
}
