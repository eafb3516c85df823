package dev.muster.worker.route;

import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.ProxyStatus;
import dev.muster.api.VirtualHost;
import dev.muster.host.Tool;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.process.ProgramFiles;
import dev.muster.worker.process.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps HAProxy running with the assigned routes and tasks: through its socket where that is possible, otherwise by a
 * reload. While a reload is due or fails, the earlier routes still follow their tasks. One thread.
 */
final class ProxySupervisor implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ProxySupervisor.class.getName());
    private static final Duration RELOAD_PAUSE = Duration.ofSeconds(1);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);
    private static final Duration COUNT_PAUSE = Duration.ofSeconds(2);

    /** One reload serves many tasks of an update. See {@link ProxySession#wastesConnections}. */
    private static final Duration OPTIONAL_RELOAD_PAUSE = Duration.ofSeconds(30);

    private static final int MAX_HOST_PROBLEMS = 20;
    private static final int MAX_PROBLEM_LENGTH = 400;

    private final ProxyFiles files;
    private final ProxyProcesses processes;
    private final ProgramFiles installed;
    private final Supervisor supervisor;
    private final Supplier<ProxyHost> host;
    private final RouteMetrics metrics;
    private final LongSupplier nanos;
    private final Map<VirtualHost, String> refused = new HashMap<>();
    private final List<ProxySession> draining = new ArrayList<>();

    private @Nullable Routes assigned;
    private @Nullable ProxyPlan desired;
    private @Nullable ProxyPlan served;
    private @Nullable ProxySession session;
    private boolean silent;
    private ProxyProgram program = ProxyProgram.NONE;
    private boolean needsNewProcess;
    private String problem = "";
    private Optional<String> refusal = Optional.empty();
    private long nextStart;
    private long nextCount;
    private long lastCount;

    /** The installed program is missing, is too old or does not start. */
    private static final class StartFailure extends IOException {
        private static final long serialVersionUID = 1;

        StartFailure(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    ProxySupervisor(Path directory, Supplier<ProxyHost> host, RouteMetrics metrics, LongSupplier nanos) {
        this.files = new ProxyFiles(directory);
        this.processes = new ProxyProcesses(directory);
        this.installed = new ProgramFiles(() -> host.get().path(), List.of(Tool.HAPROXY.program()));
        this.supervisor = new Supervisor(processes.pidFile(), installed, nanos);
        this.host = host;
        this.metrics = metrics;
        this.nanos = nanos;
        nextStart = nanos.getAsLong();
        nextCount = nextStart;
        lastCount = nextStart;
        findProgram();
    }

    /** Gives the tasks to the current process, and counts the requests of all. Adopts a process that has no session. */
    void follow(ReadyTasks tasks) {
        // A reload needs no test: the old process goes on if it fails.
        if (supervisor.isUpdateDue(() -> {}) && !needsNewProcess) {
            LOG.log(System.Logger.Level.INFO, "HAProxy was updated, reloading it");
            needsNewProcess = true;
        }
        boolean counts = isDue(nextCount);
        if (counts) {
            nextCount = after(COUNT_PAUSE);
        }
        try {
            if (served == null) {
                served = files.saved().map(this::plan).orElse(null);
            }
            if (served == null || processes.current().isEmpty()) {
                if (session != null) {
                    problem = "HAProxy has exited, restarting it";
                    LOG.log(System.Logger.Level.WARNING, problem);
                }
                disconnect();
            } else {
                if (session == null) {
                    session = new ProxySession(processes.connect(), served, metrics, true);
                    metrics.services(served.services());
                }
                session.follow(tasks);
                if (counts) {
                    session.count();
                    long now = nanos.getAsLong();
                    metrics.counted(lastCount, now);
                    lastCount = now;
                    session.sweep();
                    supervisor.probed(true);
                }
            }
            silent = false;
        } catch (IOException e) {
            lost(e);
        }
        if (counts) {
            draining.removeIf(old -> !drain(old));
        }
    }

    /** Another program makes another plan, and so a reload. */
    private void findProgram() {
        var found = program.current(installed);
        if (!found.equals(program)) {
            program = found;
            desired = null;
        }
    }

    /** False once the old process is done. */
    private boolean drain(ProxySession old) {
        try {
            boolean needed = old.hasClients();
            old.count();
            if (needed) {
                return true;
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "an old HAProxy has exited: {0}", e.getMessage());
        }
        old.close();
        return false;
    }

    private void lost(IOException failure) {
        disconnect();
        problem = "no contact with HAProxy, which will be restarted if this continues: " + failure.getMessage();
        silent = true;
        supervisor.probed(false);
    }

    /** Makes {@link #serve} reload although nothing has changed. */
    void replaceProcess() {
        needsNewProcess = true;
    }

    /** One step towards these routes. Call {@link #follow} first. */
    void serve(Routes routes, ReadyTasks tasks) {
        if (!RouteCheck.isValid(routes.settings())) {
            problem = "the cluster's settings for routes are not valid: correct them with `muster swarm update`";
            return;
        }
        if (desired == null || !routes.equals(assigned)) {
            refused.keySet().retainAll(routes.hosts().values());
            assigned = routes;
            desired = plan(routes);
        }
        var plan = desired;
        try {
            if (session != null && !plan.equals(served) && session.change(plan, tasks)) {
                served(plan);
            }
        } catch (IOException e) {
            lost(e);
        }
        if (session != null
                && plan.equals(served)
                && !session.needsReload()
                && !needsNewProcess
                && !(session.wastesConnections() && isDue(nextStart + OPTIONAL_RELOAD_PAUSE.toNanos()))) {
            problem = "";
            refusal = Optional.empty();
        } else if (isDue(nextStart) && (processes.current().isPresent() ? !silent : supervisor.isStartDue())) {
            reload(routes, tasks);
        }
    }

    private void reload(Routes routes, ReadyTasks tasks) {
        var running = program;
        var earlierRefusal = refusal;
        refusal = Optional.empty();
        try {
            start(routes, tasks);
            problem = "";
            nextStart = after(RELOAD_PAUSE);
        } catch (IOException | MountFailure e) {
            var words = String.valueOf(e.getMessage());
            // HAProxy has one exit code for all faults, and names the file in its text.
            var culprit = routes.hosts().values().stream()
                    .filter(one -> words.contains(ProxyPlan.certificateFile(one.getName())))
                    .findFirst();
            if (culprit.isPresent()) {
                refused.put(
                        culprit.get(),
                        "HAProxy rejects its certificate or key: "
                                + words.replaceFirst("(?s)^.*?('crt-list' : |$)", "")
                                        .lines()
                                        .findFirst()
                                        .orElse(words));
                supervisor.resetBackoff();
                desired = plan(routes);
            } else if (e instanceof StartFailure && session != null) {
                // With its own program in the plan, the old process still takes changes through its socket.
                program = running;
                desired = plan(routes);
                problem = "";
                refusal = Optional.of(supervisor.refusalText(e));
                if (!refusal.equals(earlierRefusal)) {
                    LOG.log(System.Logger.Level.WARNING, refusal.get());
                }
                nextStart = after(RETRY_PAUSE);
            } else {
                problem = words;
                nextStart = after(RETRY_PAUSE);
            }
        }
    }

    private void start(Routes routes, ReadyTasks tasks) throws IOException {
        var machine = host.get();
        findProgram();
        Path file;
        try {
            file = program.file();
        } catch (IOException e) {
            throw new StartFailure(e);
        }
        if (served == null && files.exist()) {
            // A daemon has ended between the first start and its record.
            processes.pidFile().kill();
        }
        for (int port : routes.ports()) {
            if (session == null || !ports().contains(port)) {
                ProxyProcesses.requireFree(machine, port);
            }
        }
        // HAProxy's user may have been added since the last plan.
        var plan = new ProxyPlan(routes, refused, machine, program);
        desired = plan;
        files.write(plan.files(tasks));
        supervisor.start(() -> {
            try {
                processes.start(file);
            } catch (IOException e) {
                throw new StartFailure(e);
            }
        });
        needsNewProcess = false;
        if (session != null) {
            draining.add(session);
            session = null;
        }
        served(plan);
        session = new ProxySession(processes.connect(), plan, metrics, false);
        session.follow(tasks);
    }

    private void served(ProxyPlan plan) throws IOException {
        served = plan;
        metrics.services(plan.services());
        files.save(plan.routes());
    }

    private ProxyPlan plan(Routes routes) {
        return new ProxyPlan(routes, refused, host.get(), program);
    }

    /** The ports of the routes that are in force. */
    List<Integer> ports() {
        return served == null ? List.of() : served.routes().ports();
    }

    ProxyStatus status(List<PortConfig> containerPorts) {
        var status = ProxyStatus.newBuilder()
                .setRunning(session != null)
                .setProblem(session == null && problem.isEmpty() ? "HAProxy is starting" : shortened(problem));
        if (session != null && served != null) {
            status.setAcmeThumbprint(served.routes().settings().getAcmeThumbprint())
                    .setVersion(shortened(session.version()));
        }
        for (var port : containerPorts) {
            if (problem.isEmpty()
                    && port.getProtocol() == PortProtocol.PROTOCOL_TCP
                    && ports().contains(port.getPublishedPort())) {
                status.setProblem(
                        "a container publishes port " + port.getPublishedPort()
                                + " and gets its requests: stop it, or move the routes with `muster swarm update --route-ports`");
            }
        }
        if (desired != null) {
            desired.problems().entrySet().stream()
                    .limit(MAX_HOST_PROBLEMS)
                    .forEach(one -> status.putHostProblems(shortened(one.getKey()), shortened(one.getValue())));
        }
        if (refusal().isPresent() && desired != null && served != null) {
            addUnserved(desired.routes(), served.routes(), status);
        }
        return status.build();
    }

    /** Why the installed program cannot replace the running one. */
    Optional<String> refusal() {
        return session == null ? Optional.empty() : refusal;
    }

    /** Only what the old process lacks is a problem of routes. */
    private void addUnserved(Routes wanted, Routes inForce, ProxyStatus.Builder status) {
        var why = shortened("a change is not applied, because " + refusal.orElseThrow());
        var changed = wanted.hosts().values().stream()
                .filter(one -> !Objects.equals(one, inForce.hosts().get(one.getName())))
                .toList();
        // A drain needs no reload.
        var settings = inForce.settings().toBuilder()
                .setDraining(wanted.settings().getDraining())
                .build();
        if (!settings.equals(wanted.settings()) || status.getHostProblemsCount() + changed.size() > MAX_HOST_PROBLEMS) {
            status.setProblem(why);
        } else {
            changed.forEach(one -> status.putHostProblems(one.getName(), why));
        }
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_PROBLEM_LENGTH)).replaceAll("\\s+", " ");
    }

    private long after(Duration pause) {
        return nanos.getAsLong() + pause.toNanos();
    }

    private boolean isDue(long time) {
        return nanos.getAsLong() - time >= 0;
    }

    private void disconnect() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    /** HAProxy keeps running. */
    @Override
    public void close() {
        disconnect();
        draining.forEach(ProxySession::close);
    }
}
