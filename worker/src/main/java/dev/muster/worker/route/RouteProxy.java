package dev.muster.worker.route;

import dev.muster.api.PortConfig;
import dev.muster.api.ProxyStatus;
import dev.muster.api.RouteTraffic;
import dev.muster.host.Sleep;
import dev.muster.host.StateLock;
import dev.muster.metrics.Families;
import dev.muster.net.OverlayTables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * This node's proxy. It has a thread only while there are routes, and only {@link #stop} and {@link #remove} wait for
 * that thread. Thread-safe.
 */
public final class RouteProxy {
    private static final System.Logger LOG = System.getLogger(RouteProxy.class.getName());

    /** How often it looks for silent hosts and a dead process: as often as hosts are probed. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** Longer than a reload with a thousand certificates. */
    private static final Duration ACKNOWLEDGEMENT_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

    private final ProxyFiles files;
    private final Supplier<ProxyHost> host;
    private final Duration acknowledgementTimeout;
    private final Supplier<Set<String>> silentHosts;
    private final Consumer<List<Integer>> listening;
    private final LongSupplier nanos;
    private final RouteMetrics metrics = new RouteMetrics();
    private final StateLock lock = new StateLock();
    private volatile Supplier<List<PortConfig>> containerPorts = List::of;
    private volatile Optional<String> refusal = Optional.empty();
    private volatile Runnable listener = () -> {};
    private final AtomicBoolean reloadWanted = new AtomicBoolean();

    // Guarded by the lock.
    private final TreeMap<Long, Runnable> acknowledgements = new TreeMap<>();
    private Target target = new Target(0, Optional.empty(), OverlayTables.EMPTY);
    private Optional<ProxyStatus> status = Optional.empty();
    private boolean working;
    private boolean stopped;

    private record Target(long number, Optional<Routes> routes, OverlayTables tables) {}

    /**
     * @param silentHosts the data path addresses of the hosts that do not answer
     * @param listening is told the proxy's ports, repeatedly
     */
    public RouteProxy(
            Path directory, Supplier<Set<String>> silentHosts, Consumer<List<Integer>> listening, LongSupplier nanos) {
        this(directory, ProxyHost::read, ACKNOWLEDGEMENT_TIMEOUT, silentHosts, listening, nanos);
    }

    RouteProxy(
            Path directory,
            Supplier<ProxyHost> host,
            Duration acknowledgementTimeout,
            Supplier<Set<String>> silentHosts,
            Consumer<List<Integer>> listening,
            LongSupplier nanos) {
        this.files = new ProxyFiles(directory.toAbsolutePath());
        this.host = host;
        this.acknowledgementTimeout = acknowledgementTimeout;
        this.silentHosts = silentHosts;
        this.listening = listening;
        this.nanos = nanos;
    }

    /** Sets the source of the ports that stand-alone containers publish. Those take the clients without a socket. */
    public void watch(Supplier<List<PortConfig>> published) {
        containerPorts = published;
    }

    /** Accepts assignments again, and returns the routes that an earlier daemon has left in force. */
    public Optional<Routes> resume() {
        lock.update(() -> stopped = false);
        try {
            return files.saved();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "routes wait for a manager: {0}", e.toString());
            return Optional.empty();
        }
    }

    /**
     * Sets what to serve.
     *
     * @param routes empty: HAProxy ends
     * @param acknowledgement runs when HAProxy has these tasks, or does not work, or takes too long. They run in order,
     *     and must not block.
     */
    public void assign(Optional<Routes> routes, Supplier<OverlayTables> tables, Runnable acknowledgement) {
        try (var _ = lock.hold()) {
            long number = target.number + 1;
            target = new Target(number, routes, routes.isPresent() ? tables.get() : OverlayTables.EMPTY);
            acknowledgements.put(number, acknowledgement);
            if (!working && !stopped && (routes.isPresent() || files.exist())) {
                working = true;
                Thread.ofPlatform().daemon().name("route-proxy").start(this::run);
            }
            if (working && status.map(ProxyStatus::getRunning).orElse(true)) {
                CompletableFuture.delayedExecutor(acknowledgementTimeout.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(() -> acknowledge(number));
            } else {
                acknowledge(number);
            }
            lock.signalAll();
        }
    }

    private void acknowledge(long number) {
        try (var _ = lock.hold()) {
            var due = acknowledgements.headMap(number, true);
            var all = List.copyOf(due.values());
            due.clear();
            all.forEach(Runnable::run);
        }
    }

    private void run() {
        do {
            try {
                supervise();
                if (lock.read(() -> target.routes.isEmpty())) {
                    erase();
                }
            } catch (RuntimeException | InterruptedException e) {
                LOG.log(System.Logger.Level.ERROR, "the proxy's supervision has failed, restarting it", e);
                publish(ProxyStatus.newBuilder()
                        .setProblem("an internal error: see the log of musterd")
                        .build());
                Sleep.despiteInterrupt(RETRY_PAUSE);
            }
        } while (goesOn());
    }

    private boolean goesOn() {
        try (var _ = lock.hold()) {
            working = !stopped && (target.routes.isPresent() || files.exist());
            if (!working) {
                status = Optional.empty();
                refusal = Optional.empty();
                acknowledge(target.number);
                listener.run();
                lock.signalAll();
            }
            return working;
        }
    }

    private void supervise() throws InterruptedException {
        try (var supervisor = new ProxySupervisor(files.directory(), host, metrics, nanos)) {
            var tasks = ReadyTasks.NONE;
            var tables = OverlayTables.EMPTY;
            Set<String> silent = Set.of();
            while (true) {
                var now = lock.read(() -> target);
                if (now.routes.isEmpty() || lock.read(() -> stopped)) {
                    return;
                }
                var silentNow = silentHosts.get();
                if (!now.tables.equals(tables) || !silentNow.equals(silent)) {
                    tasks = ReadyTasks.in(now.tables.avoiding(silentNow));
                }
                tables = now.tables;
                silent = silentNow;
                supervisor.follow(tasks);
                acknowledge(now.number);
                if (reloadWanted.getAndSet(false)) {
                    supervisor.replaceProcess();
                }
                supervisor.serve(now.routes.get(), tasks);
                listening.accept(supervisor.ports());
                publishRefusal(supervisor.refusal());
                publish(supervisor.status(containerPorts.get()));
                lock.await(() -> stopped || target.number != now.number, PAUSE);
            }
        }
    }

    private void publishRefusal(Optional<String> next) {
        if (!refusal.equals(next)) {
            refusal = next;
            listener.run();
        }
    }

    /** Why the installed HAProxy cannot replace the running one. */
    public Optional<String> refusal() {
        return refusal;
    }

    private void publish(ProxyStatus next) {
        if (!status().equals(Optional.of(next))) {
            if (!next.getProblem().isEmpty()) {
                LOG.log(System.Logger.Level.WARNING, "routes: {0}", next.getProblem());
            }
            next.getHostProblemsMap()
                    .forEach((name, why) -> LOG.log(System.Logger.Level.WARNING, "{0} is not served: {1}", name, why));
            lock.update(() -> status = Optional.of(next));
            listener.run();
        }
    }

    /** Empty without routes, and until the first attempt to serve them. */
    public Optional<ProxyStatus> status() {
        return lock.read(() -> status);
    }

    /** Sets who is told that the status has changed. It must not block. */
    public void whenChanged(Runnable changed) {
        listener = changed;
    }

    /** Whether there are routes, and the first attempt to serve them has not ended. */
    public boolean isStarting() {
        return lock.read(() -> target.routes.isPresent() && status.isEmpty());
    }

    /** The port on which HAProxy should answer HTTP. Empty while {@link #status} is. */
    public OptionalInt httpPort() {
        return lock.read(() -> status.flatMap(_ -> target.routes)).stream()
                .mapToInt(routes -> routes.settings().getHttpPort())
                .findFirst();
    }

    /** Ends the clients' connections, each after its current or next request, by a reload. */
    public void closeConnections() {
        reloadWanted.set(status().isPresent());
    }

    /** The requests since the last call. */
    public List<RouteTraffic> takeTraffic() {
        return metrics.take(nanos.getAsLong());
    }

    public void addMetrics(Families to) {
        status().ifPresent(now -> {
            to.gauge("muster_route_proxy_up", "1 while HAProxy runs; absent on a node without routes")
                    .add(now.getRunning() ? 1 : 0);
            metrics.addTo(to);
        });
    }

    /** Ends the thread until {@link #resume}. HAProxy keeps serving. */
    public void stop() {
        lock.update(() -> stopped = true);
        try {
            if (!lock.await(() -> !working, STOP_TIMEOUT)) {
                LOG.log(System.Logger.Level.WARNING, "still waiting for HAProxy while closing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** After {@link #stop}, when the host shuts down: load balancers are to use other nodes. */
    public void drain() {
        var processes = new ProxyProcesses(files.directory());
        if (processes.current().isPresent()) {
            try (var socket = processes.connect()) {
                socket.ask(SocketCommand.draining(true).text());
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "could not notify HAProxy of the shutdown: {0}", e.getMessage());
            }
        }
    }

    /** Also ends HAProxy, and removes its files. */
    public void remove() {
        assign(Optional.empty(), () -> OverlayTables.EMPTY, () -> {});
        stop();
        erase();
    }

    private void erase() {
        metrics.services(Map.of());
        listening.accept(List.of());
        if (files.exist()) {
            new ProxyProcesses(files.directory()).pidFile().kill();
            try {
                files.remove();
            } catch (IOException e) {
                throw new UncheckedIOException("could not remove " + files.directory(), e);
            }
        }
    }
}
