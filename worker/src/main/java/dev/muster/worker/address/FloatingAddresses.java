package dev.muster.worker.address;

import dev.muster.api.AddressCheck;
import dev.muster.api.AddressReport;
import dev.muster.api.AddressReport.Role;
import dev.muster.api.FloatingAddress;
import dev.muster.api.SessionMessage;
import dev.muster.host.Sleep;
import dev.muster.host.StateLock;
import dev.muster.worker.route.RouteProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The floating addresses of which this node is a candidate. It has a thread only while there are some. Thread-safe. */
public final class FloatingAddresses {
    private static final System.Logger LOG = System.getLogger(FloatingAddresses.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** After a reboot, a node on which one network fails still serves the others. */
    private static final Duration MAX_WAIT_FOR_PORTS = Duration.ofMinutes(1);

    private final AddressHost host;
    private final RouteProxy proxy;
    private final LongSupplier nanos;
    private final FenceRule fences;
    private final StateLock lock = new StateLock();
    private volatile Optional<String> refusal = Optional.empty();
    private volatile Runnable listener = () -> {};
    private volatile boolean connected;
    private volatile boolean leaving;

    // Guarded by the lock.
    private SessionMessage session = SessionMessage.getDefaultInstance();
    private List<AddressReport> reports = List.of();
    private OptionalLong servesFrom = OptionalLong.empty();
    private boolean working;
    private boolean stopped;

    public FloatingAddresses(AddressHost host, RouteProxy proxy, LongSupplier nanos) {
        this.host = host;
        this.proxy = proxy;
        this.nanos = nanos;
        this.fences = new FenceRule(host);
    }

    /** Sets who is told that the reports have changed. It must not block. */
    public void whenChanged(Runnable changed) {
        listener = changed;
    }

    /** Adopts what an earlier daemon has left, and returns when the reports say so. */
    public void resume(SessionMessage stored) {
        lock.update(() -> stopped = false);
        follow(stored);
        await(() -> !working || !reports.isEmpty());
    }

    /** Takes a manager's message. */
    public void assign(SessionMessage message) {
        try (var _ = lock.hold()) {
            if (servesFrom.isEmpty()) {
                servesFrom = OptionalLong.of(nanos.getAsLong() + MAX_WAIT_FOR_PORTS.toNanos());
            }
            follow(message);
        }
    }

    /** Says whether the node has a session with a manager. */
    public void connected(boolean now) {
        connected = now;
    }

    /** The managers' ports and routes are in force. After a reboot, this node takes no address before that. */
    public void portsInForce() {
        try (var _ = lock.hold()) {
            servesFrom = OptionalLong.of(nanos.getAsLong());
        }
    }

    private void follow(SessionMessage message) {
        fences.follow(message.getFencedHostsList());
        try (var _ = lock.hold()) {
            session = message;
            if (!working && hasWork()) {
                working = true;
                Thread.ofPlatform().daemon().name("floating-addresses").start(this::run);
            }
            lock.signalAll();
        }
    }

    private boolean hasWork() {
        return !stopped && (session.getFloatingAddressesCount() > 0 || Files.exists(host.directory()));
    }

    private void run() {
        do {
            try {
                onHost(this::supervise);
            } catch (RuntimeException e) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        "the supervision of floating addresses has failed, restarting it",
                        e);
                publish(lock.read(() -> session).getFloatingAddressesList().stream()
                        .map(address -> AddressReport.newBuilder()
                                .setId(address.getId())
                                .setRole(Role.UNABLE)
                                .setProblem("an internal error has occurred: see the log of musterd")
                                .build())
                        .toList());
                Sleep.despiteInterrupt(PAUSE.multipliedBy(3));
            }
        } while (goesOn());
    }

    private boolean goesOn() {
        try (var _ = lock.hold()) {
            working = hasWork();
            lock.signalAll();
            return working;
        }
    }

    private <T> T onHost(Function<AddressSupervisor, T> work) {
        try (var namespace = host.namespace().get()) {
            return namespace.call(() -> {
                try (var supervisor = new AddressSupervisor(host, namespace, nanos)) {
                    return work.apply(supervisor);
                }
            });
        }
    }

    private boolean supervise(AddressSupervisor supervisor) {
        do {
            var now = lock.read(() -> session);
            boolean inForce =
                    lock.read(() -> servesFrom.isPresent() && nanos.getAsLong() - servesFrom.getAsLong() >= 0);
            boolean serves = supervisor.hasStarted() || (inForce && !proxy.isStarting());
            var next = supervisor
                    .apply(
                            now.getFloatingAddressesList(),
                            now.getNode().getId(),
                            serves,
                            new KeepalivedFiles.NodeCondition(proxy.httpPort(), connected, now.getManagersList()))
                    .stream()
                    .map(report -> report.toBuilder().setLeaving(leaving).build())
                    .toList();
            announce(now, next);
            publishRefusal(supervisor.refusal());
            publish(next);
            await(() -> stopped || !session.equals(now), PAUSE);
        } while (lock.read(this::hasWork));
        publishRefusal(Optional.empty());
        publish(List.of());
        return true;
    }

    /** Logs what has changed. Clients that stay connected to a drained node are asked to connect to the new holder. */
    private void announce(SessionMessage now, List<AddressReport> next) {
        for (int i = 0; i < next.size(); i++) {
            var report = next.get(i);
            var name = now.getFloatingAddresses(i).getSpec().getName();
            var before = reports().stream()
                    .filter(one -> one.getId().equals(report.getId()))
                    .findFirst()
                    .orElse(AddressReport.getDefaultInstance());
            boolean holds = report.getRole() == Role.HOLDER;
            if (holds != (before.getRole() == Role.HOLDER)) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "this node {0} the floating address {1}",
                        holds ? "holds" : "no longer holds",
                        name);
                if (!holds) {
                    proxy.closeConnections();
                }
            }
            if (!report.getProblem().isEmpty() && !report.getProblem().equals(before.getProblem())) {
                LOG.log(System.Logger.Level.WARNING, "floating address {0}: {1}", name, report.getProblem());
            }
        }
    }

    private void publishRefusal(Optional<String> next) {
        if (!refusal.equals(next)) {
            refusal = next;
            listener.run();
        }
    }

    /** Why the installed keepalived cannot replace the running one. */
    public Optional<String> refusal() {
        return refusal;
    }

    private void publish(List<AddressReport> next) {
        if (!reports().equals(next)) {
            lock.update(() -> reports = next);
            listener.run();
        }
    }

    public List<AddressReport> reports() {
        return lock.read(() -> reports);
    }

    /** Whether this node could hold the address, whose only candidate it is. Takes a few seconds. */
    public AddressCheck check(FloatingAddress address) {
        return onHost(supervisor -> supervisor.check(address));
    }

    /**
     * Runs a change that interrupts this node's VRRP. First the managers move its addresses as in a drain, which keeps
     * open connections. If they cannot, it runs anyway.
     */
    public <T> T afterHandover(Supplier<T> change) {
        leaving = true;
        try {
            await(() -> !connected
                    || reports.stream()
                            .noneMatch(report -> report.getRole() == Role.HOLDER && hasSuccessor(report.getId())));
            return change.get();
        } finally {
            leaving = false;
        }
    }

    private boolean hasSuccessor(String addressId) {
        return session.getFloatingAddressesList().stream()
                .filter(address -> address.getId().equals(addressId))
                .flatMap(address -> address.getCandidatesList().stream())
                .anyMatch(one -> !one.getDown()
                        && !one.getYields()
                        && !one.getNodeId().equals(session.getNode().getId()));
    }

    /** Ends the thread until {@link #resume}. keepalived keeps running. */
    public void stop() {
        try (var _ = lock.hold()) {
            stopped = true;
            servesFrom = OptionalLong.empty();
            lock.signalAll();
        }
        await(() -> !working);
    }

    /** After {@link #stop}, when the host shuts down: another candidate takes over. Connections on this host go on. */
    public void release() {
        try {
            if (Files.deleteIfExists(host.directory().resolve(KeepalivedFiles.CONFIG))) {
                new Keepalived(host, nanos).stop();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "could not give up the floating addresses: {0}", e.getMessage());
        }
    }

    /** Also ends keepalived, and removes the addresses, the rules and the files. */
    public void remove() {
        stop();
        fences.follow(List.of());
        if (Files.exists(host.directory())) {
            onHost(supervisor -> supervisor.apply(
                    List.of(), "", false, new KeepalivedFiles.NodeCondition(OptionalInt.empty(), false, List.of())));
        }
    }

    private void await(BooleanSupplier condition) {
        await(condition, TIMEOUT);
    }

    private void await(BooleanSupplier condition, Duration atMost) {
        try {
            lock.await(condition, atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
