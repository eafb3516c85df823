package dev.muster.worker.route;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Changes one HAProxy process through its socket, and knows what that process has. After a reload the session keeps the
 * old process alive and within reach, so that its last requests are counted. One thread.
 */
final class ProxySession implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ProxySession.class.getName());

    /** A command must fit into HAProxy's buffer. */
    private static final int MAX_PEM_LENGTH = 15_000;

    private final AdminSocket socket;
    private final RequestCounter counter;
    private final String version;

    /** Weights by backend and address. */
    private final Map<String, Map<String, Integer>> enabled = new HashMap<>();

    /** As BACKEND/ADDRESS. */
    private final Set<String> disabled = new HashSet<>();

    private Map<String, String> targets = new HashMap<>();
    private ProxyPlan plan;
    private @Nullable ReadyTasks tasks;
    private boolean needsReload;
    private boolean wastesConnections;

    /** @param adopted whether an earlier session has counted the requests up to now */
    ProxySession(AdminSocket socket, ProxyPlan plan, RouteMetrics metrics, boolean adopted) throws IOException {
        this.socket = socket;
        this.plan = plan;
        this.counter = new RequestCounter(socket, metrics);
        try {
            version = socket.info("Version");
            needsReload = !socket.info("description").equals(plan.version());
            // Backend's id and name, server's id, name, address, operational and administrative state, weight.
            for (var row : rows("show servers state", 9)) {
                if (row.get(6).equals("0")) {
                    enabled.computeIfAbsent(row.get(1), _ -> new HashMap<>())
                            .put(row.get(3), Integer.parseInt(row.get(7)));
                } else {
                    disabled.add(row.get(1) + "/" + row.get(3));
                }
            }
            rows("show map backends.map", 3).forEach(row -> targets.put(row.get(1), row.get(2)));
            // An earlier daemon may have ended while it added a host.
            needsReload |= !targets.keySet().equals(plan.prefixes());
            if (adopted) {
                counter.skip();
                tellDraining(plan);
            }
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private List<List<String>> rows(String command, int columns) throws IOException {
        return socket.ask(command)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" ", columns)))
                .filter(row -> row.size() == columns)
                .toList();
    }

    /** HAProxy's. */
    String version() {
        return version;
    }

    private void tellDraining(ProxyPlan next) throws IOException {
        run(List.of(SocketCommand.draining(next.routes().settings().getDraining())));
    }

    /** Whether the process differs from its plan. */
    boolean needsReload() {
        return needsReload;
    }

    /** HAProxy 2.6 opens a connection for each request to an HTTP/2 server that came through the socket. */
    boolean wastesConnections() {
        return wastesConnections;
    }

    /** Takes another plan, with these tasks. False: it needs a reload. */
    boolean change(ProxyPlan next, ReadyTasks ready) throws IOException {
        tellDraining(next);
        var additions = next.additionsTo(plan, ready);
        if (needsReload
                || additions.isEmpty()
                || !next.certificates().keySet().containsAll(plan.certificates().keySet())
                || !run(additions.get())) {
            return false;
        }
        for (var entry : next.certificates().entrySet()) {
            var before = plan.certificates().get(entry.getKey());
            var pem = entry.getValue();
            if (!pem.equals(before)) {
                needsReload = pem.length() > MAX_PEM_LENGTH
                        || !run(SocketCommand.certificate(next, entry.getKey(), pem, before == null));
                if (needsReload) {
                    return false;
                }
            }
        }
        plan = next;
        tasks = null;
        follow(ready);
        return true;
    }

    /**
     * Adds tasks, moves shares, and only then removes tasks, so that no request finds its backend empty. Weights rise
     * first and fall last, so that a canary that comes or goes does not exceed its share.
     */
    void follow(ReadyTasks next) throws IOException {
        if (next.equals(tasks)) {
            return;
        }
        if (tasks != null && !tasks.hasSameCanaries(next)) {
            count();
        }
        var leaving = new ArrayList<String>();
        var lighter = new ArrayList<SocketCommand>();
        for (var backend : plan.backends().values()) {
            var before = enabled.getOrDefault(backend.name(), Map.of());
            var after = backend.servers(next);
            var heavier = new ArrayList<SocketCommand>();
            after.forEach((address, weight) -> {
                int old = before.getOrDefault(address, weight);
                if (old != weight) {
                    (weight > old ? heavier : lighter)
                            .add(SocketCommand.weight(backend.name() + "/" + address, weight));
                }
            });
            run(heavier);
            for (var server : after.entrySet()) {
                var address = server.getKey();
                if (!before.containsKey(address)) {
                    run(SocketCommand.enable(backend, address, server.getValue(), disabled));
                    disabled.remove(backend.name() + "/" + address);
                    wastesConnections |= backend.h2c() && version.startsWith("2.");
                }
            }
            leaving.addAll(before.keySet().stream()
                    .filter(address -> !after.containsKey(address))
                    .map(address -> backend.name() + "/" + address)
                    .toList());
            enabled.put(backend.name(), after);
        }
        var nextTargets = plan.targets(next);
        for (var target : nextTargets.entrySet()) {
            // A process that differs from its plan may lack the backends.
            if (!needsReload && !target.getValue().equals(targets.get(target.getKey()))) {
                run(List.of(SocketCommand.target(target.getKey(), target.getValue())));
            }
        }
        for (var server : leaving) {
            run(List.of(SocketCommand.disable(server)));
            disabled.add(server);
        }
        run(lighter);
        targets = nextTargets;
        tasks = next;
    }

    private boolean run(List<SocketCommand> commands) throws IOException {
        for (var command : commands) {
            var answer = socket.ask(command.text());
            if (!command.succeeded(answer)) {
                LOG.log(
                        needsReload ? System.Logger.Level.DEBUG : System.Logger.Level.INFO,
                        "HAProxy needs a reload for \"{0}\": {1}",
                        command,
                        answer.replaceAll("[+\\s]+", " "));
                needsReload = true;
                return false;
            }
        }
        return true;
    }

    /** Deletes the disabled servers that have no connections left. */
    void sweep() throws IOException {
        for (var server : List.copyOf(disabled)) {
            var command = SocketCommand.delete(server);
            if (command.succeeded(socket.ask(command.text()))) {
                disabled.remove(server);
                counter.forget(server);
            }
        }
    }

    /** Adds the requests since the last call. */
    void count() throws IOException {
        counter.count(plan.backends().values(), tasks == null ? ReadyTasks.NONE : tasks);
    }

    boolean hasClients() throws IOException {
        return !socket.info("CurrConns").equals("0");
    }

    @Override
    public void close() {
        socket.close();
    }
}
