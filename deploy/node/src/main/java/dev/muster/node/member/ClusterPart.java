package dev.muster.node.member;

import dev.muster.api.InitRequest;
import dev.muster.api.LocalNodeState;
import dev.muster.api.NodeRole;
import dev.muster.docker.cluster.EventFeed;
import dev.muster.manager.ManagerKeys;
import dev.muster.manager.ManagerLocked;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterStates;
import dev.muster.node.host.Host;
import dev.muster.pki.IdentitySeal;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.UnlockKey;
import dev.muster.rpc.RpcCode;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A host's cluster membership, from the start of the daemon: either none yet, or a resumed one. Changes run one at a
 * time, inside {@link #change}; reads wait only for the start of the daemon. Closing stops the daemon's work and leaves
 * the containers running.
 */
public final class ClusterPart implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ClusterPart.class.getName());

    /**
     * Short, because the first manager to be unlocked has no majority yet, and the call must not wait for the others.
     */
    private static final Duration UNLOCK_TIMEOUT = Duration.ofSeconds(3);

    /** How long a call waits for a daemon that has just started to resume its membership. */
    private static final Duration RESUME_TIMEOUT = Duration.ofSeconds(10);

    private final Host host;
    private final MemberFiles files;
    private final MemberStatus status;
    private final MemberFactory members;
    private final EventFeed events;
    private final ReentrantLock changing = new ReentrantLock();
    private volatile @Nullable Member member;

    /**
     * The keys that opened the manager's log, kept in case the manager does not start. On a locked disk they are not
     * available otherwise.
     */
    private Optional<ManagerKeys> opened = Optional.empty();

    public ClusterPart(Host host) {
        this.host = host;
        this.files = MemberFiles.in(host.options().dataDir);
        this.status = new MemberStatus(files.exist(), RESUME_TIMEOUT);
        this.members = new MemberFactory(host, files);
        this.events = new EventFeed(this::states, host.sources().clock());
    }

    /** Events of cluster objects, as this node's manager sees them. */
    public EventFeed events() {
        return events;
    }

    /** Runs a change when no other change is running. Refuses if it would have to wait longer than {@code timeout}. */
    public <R> R change(Duration timeout, Supplier<R> change) {
        if (!lockWithin(timeout)) {
            throw ControlFailure.unavailable(
                    "this node is currently joining, leaving or initializing a swarm, or changing its address: try again"
                            + " when it is done");
        }
        try {
            return change.get();
        } finally {
            changing.unlock();
        }
    }

    private boolean lockWithin(Duration timeout) {
        try {
            return changing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Resumes this host's earlier membership, if any. A failure is reported by {@code info}. The daemon keeps running,
     * because its containers run and the operator needs access.
     */
    public void resume() {
        events.start();
        host.worker().events().passTo(events::add);
        changing.lock();
        try {
            // A request may have come first, because the API listens already.
            if (member == null && files.exist()) {
                resumeMember(ManagerFiles.keys(host, Optional.empty()), LocalManager.LOG_READ_TIMEOUT);
            }
        } catch (ManagerLocked e) {
            status.set(LocalNodeState.LOCAL_LOCKED);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "this manager is locked: it accepts no requests until you run 'muster swarm unlock' with the"
                            + " unlock key. Containers keep running.");
        } catch (RuntimeException e) {
            failed(e);
        } finally {
            status.resumed();
            changing.unlock();
        }
    }

    private void resumeMember(Optional<ManagerKeys> keys, Duration timeout) {
        status.set(LocalNodeState.LOCAL_PENDING);
        opened = keys;
        keys.ifPresent(known -> files.identities()
                .openWith(new IdentitySeal(known.identityKey(), host.sources().secureRandom())));
        member = members.resume(keys, timeout);
        status.set(LocalNodeState.LOCAL_ACTIVE);
    }

    private void failed(RuntimeException e) {
        status.fail(String.valueOf(e.getMessage()));
        LOG.log(System.Logger.Level.ERROR, "this node cannot resume its cluster membership", e);
    }

    /**
     * Continues after {@link #resume} found a locked manager.
     *
     * @throws ManagerLocked if the key is wrong
     */
    public void unlock(UnlockKey key) {
        Optional<ManagerKeys> keys = ManagerFiles.keys(host, Optional.of(key));
        try {
            resumeMember(keys, UNLOCK_TIMEOUT);
        } catch (RuntimeException e) {
            failed(e);
            throw new ControlFailure(RpcCode.INTERNAL, "unlocked, but " + e.getMessage());
        }
    }

    /** Whether this host is in no cluster, and has no manager's state that a new cluster would replace. */
    public boolean isFresh() {
        return state() == LocalNodeState.LOCAL_INACTIVE && !files.exist() && !ManagerFiles.hasKeys(host);
    }

    public void requireNone() {
        if (member != null || state() != LocalNodeState.LOCAL_INACTIVE || files.exist()) {
            throw ControlFailure.unavailable(SwarmMessages.MEMBER_ALREADY);
        }
    }

    /** Makes this host a member, using one of the factory's methods. */
    public Member enter(Function<MemberFactory, Member> way) {
        requireNone();
        Member entered = way.apply(members);
        member = entered;
        status.set(LocalNodeState.LOCAL_ACTIVE);
        return entered;
    }

    /**
     * Forces a new cluster from this manager's state. After a failure the state is kept, so the call can be retried.
     */
    public Member force(InitRequest request) {
        if (state() == LocalNodeState.LOCAL_LOCKED) {
            throw ControlFailure.unavailable(SwarmMessages.LOCKED);
        }
        NodeIdentity identity = files.identities()
                .load()
                .filter(one -> one.role() == NodeRole.ROLE_MANAGER)
                .orElseThrow(() -> ControlFailure.unavailable(SwarmMessages.NOTHING_TO_FORCE));
        Membership before = files.memberships()
                .load()
                .orElseThrow(() -> ControlFailure.unavailable(SwarmMessages.NOTHING_TO_FORCE));
        Membership membership = Memberships.recovered(host.options(), Memberships.addresses(host), before, request);
        Member stopping = member;
        Optional<ManagerKeys> keys =
                Optional.ofNullable(stopping).flatMap(Member::keys).or(() -> opened);
        opened = keys;
        member = null;
        status.set(LocalNodeState.LOCAL_PENDING);
        try {
            if (stopping != null) {
                stopping.close();
            }
            Member forced = members.force(membership, identity, keys, request);
            member = forced;
            status.set(LocalNodeState.LOCAL_ACTIVE);
            return forced;
        } catch (RuntimeException e) {
            status.fail("cannot create a new cluster from this manager's state: " + e.getMessage());
            throw new ControlFailure(RpcCode.INTERNAL, error());
        }
    }

    /** @throws ControlFailure in swarm's words if this host is in no cluster, or is locked */
    Member requireMember() {
        if (state() == LocalNodeState.LOCAL_INACTIVE) {
            throw ControlFailure.unavailable(SwarmMessages.NO_MEMBER);
        }
        return status.require(this::member);
    }

    /**
     * Restarts the member with other addresses, as a restart of the daemon would, but a locked manager keeps its keys.
     * Storing the membership is the only change on the disk, so a crash leaves the old addresses or the new ones.
     */
    Member restart(Membership next) {
        Member stopping = requireMember();
        if (host.worker().connected()) {
            host.worker().disconnectForRestart();
        }
        member = null;
        status.set(LocalNodeState.LOCAL_PENDING);
        Optional<String> unstored = Optional.empty();
        try {
            stopping.close();
            try {
                files.memberships().store(next);
            } catch (UncheckedIOException e) {
                unstored = Optional.of("the address has not changed: " + e.getMessage());
            }
            resumeMember(stopping.keys(), UNLOCK_TIMEOUT);
        } catch (RuntimeException e) {
            failed(e);
            throw new ControlFailure(
                    RpcCode.INTERNAL, "this node did not start again: " + e.getMessage() + ". Restart musterd");
        }
        if (unstored.isPresent()) {
            throw new ControlFailure(RpcCode.INTERNAL, unstored.get());
        }
        return requireMember();
    }

    /**
     * Leaves the cluster permanently: removes the containers and the stored cluster data. The saved states stay unless
     * other managers are known to remain.
     *
     * @return where they are then
     */
    public Optional<Path> leave() {
        boolean last =
                states().map(known -> known.current().managers().size() <= 1).orElse(true);
        Member leaving = member;
        if (leaving != null) {
            if (isManager()) {
                leaving.resign();
            }
            leaving.close();
        }
        member = null;
        host.worker().leave();
        AddressGuard.forget(host.options().dataDir);
        var kept = last ? ManagerFiles.keepSavedStates(host.options().dataDir) : Optional.<Path>empty();
        files.delete();
        ManagerFiles.erase(host);
        ManagerFiles.eraseImages(host);
        opened = Optional.empty();
        status.set(LocalNodeState.LOCAL_INACTIVE);
        return kept;
    }

    /**
     * Whether this host's certificate has the manager role. The certificate is readable even while the manager is
     * locked.
     */
    public boolean isManager() {
        return files.identities()
                .subject()
                .map(PeerIdentity::role)
                .filter(role -> role == NodeRole.ROLE_MANAGER)
                .isPresent();
    }

    public LocalNodeState state() {
        return status.state();
    }

    /** Why this host cannot take part in its cluster; empty if there is no problem. */
    public String error() {
        return status.error();
    }

    public Optional<Member> member() {
        return Optional.ofNullable(member);
    }

    /** Empty while this node is not a manager. */
    public Optional<ManagerNode> manager() {
        return member().flatMap(Member::manager);
    }

    /** The cluster states of this node's manager; empty while this node is not a manager. */
    public Optional<ClusterStates> states() {
        return manager().map(ManagerNode::states);
    }

    public Optional<String> nodeId() {
        return member().map(current -> current.identity().nodeId());
    }

    /**
     * The cluster's control API.
     *
     * @throws ControlFailure in swarm's words while this node is not a manager
     */
    public Control control() {
        Member current = status.require(this::member);
        String problem = current.manager().isPresent() ? current.tlsProblem() : "";
        if (!problem.isEmpty()) {
            throw ControlFailure.unavailable("this manager cannot connect to the others: " + problem);
        }
        return current.manager()
                .map(ManagerNode::control)
                .orElseThrow(() -> new ControlFailure(RpcCode.UNAVAILABLE, noControl(current)));
    }

    /** Whether this node is a manager, also one that is locked or not ready. */
    public boolean hasManagerRole() {
        try {
            var _ = control();
            return true;
        } catch (ControlFailure e) {
            return !Set.of(SwarmMessages.NO_SWARM, SwarmMessages.WORKER).contains(e.text());
        }
    }

    private static String noControl(Member member) {
        if (member.identity().role() != NodeRole.ROLE_MANAGER) {
            return SwarmMessages.WORKER;
        }
        String why = member.problem();
        return why.isEmpty() ? SwarmMessages.PREPARING : SwarmMessages.PREPARING + " Reason: " + why;
    }

    @Override
    public void close() {
        events.close();
        Member current = member;
        if (current != null) {
            current.close();
        }
    }
}
