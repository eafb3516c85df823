package dev.muster.worker.route;

import dev.muster.host.Program;
import dev.muster.host.Sleep;
import dev.muster.worker.process.PidFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The HAProxy processes of one directory. They outlive the daemon. One thread. */
record ProxyProcesses(Path directory) {
    private static final System.Logger LOG = System.getLogger(ProxyProcesses.class.getName());

    /** A thousand certificates take two seconds on an idle machine. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL = Duration.ofMillis(10);
    private static final int MAX_POLLS = 500;

    /** One long connection keeps an old process, with all its memory, for an hour. */
    private static final int MAX_PROCESSES = 32;

    PidFile pidFile() {
        return new PidFile(directory.resolve("pid"), List.of("-D", "-C", directory.toString()));
    }

    /** The process that accepts connections. */
    Optional<Long> current() {
        return pidFile().current();
    }

    /** A new process that finds a port taken would pause the running one while it tries again. */
    static void requireFree(ProxyHost host, int port) throws IOException {
        for (var address : host.addresses()) {
            try (var socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(InetAddress.ofLiteral(address), port));
            } catch (BindException e) {
                throw new IOException(
                        "port " + port + " is in use: stop the program that `ss -ltnp` shows, or move the routes"
                                + " with `muster swarm update --route-ports`",
                        e);
            } catch (SocketException e) {
                // Java does without IPv6 if the host has no such address.
                LOG.log(System.Logger.Level.DEBUG, "{0} cannot be tested: {1}", address, e.getMessage());
            }
        }
    }

    /**
     * Starts a process. It checks all files, and only then takes over the sockets of the current one, which finishes its
     * requests.
     */
    void start(Path program) throws IOException {
        var command = new ArrayList<>(List.of("-D", "-C", directory.toString(), "-f", ProxyPlan.CONFIG, "-p", "pid"));

        current().ifPresent(pid -> command.addAll(List.of("-x", "admin.sock", "-sf", pid.toString())));
        try {
            new Program(program.toString(), command).outliveDaemon().answer(START_TIMEOUT);
        } catch (IOException e) {
            var words = String.valueOf(e.getMessage());
            throw new IOException(
                    "HAProxy does not start: "
                            + words.substring(Math.max(0, words.indexOf("[ALERT]")))
                                    .replaceAll("\\[[A-Z]+] +\\([0-9]+\\) : |^haproxy (failed: )?", ""),
                    e);
        }
        var newest = current();
        pidFile().all().stream()
                .filter(process -> !newest.equals(Optional.of(process.pid())))
                .skip(MAX_PROCESSES - 1)
                .forEach(ProcessHandle::destroy);
    }

    /** For a moment after a reload, the old process accepts connections too. */
    AdminSocket connect() throws IOException {
        for (int i = 0; i < MAX_POLLS; i++) {
            var socket = new AdminSocket(directory.resolve("admin.sock"));
            try {
                if (current().map(String::valueOf).equals(Optional.of(socket.info("Pid")))) {
                    return socket;
                }
            } catch (IOException e) {
                socket.close();
                throw e;
            }
            socket.close();
            if (!Sleep.trySleep(POLL)) {
                throw new InterruptedIOException("interrupted while waiting for HAProxy");
            }
        }
        throw new IOException("an old HAProxy does not release its socket");
    }
}
