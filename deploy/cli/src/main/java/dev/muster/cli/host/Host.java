package dev.muster.cli.host;

import dev.muster.api.JoinRequest;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Queries;
import dev.muster.cli.command.Subprocess;
import dev.muster.cli.host.Packages.Deb;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonAddress;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.ResourceText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A host on which programs are run as root. Throws {@link CommandFailure} with the reason if a step fails.
 *
 * @param target empty for the host on which this command runs, which needs no ssh
 */
record Host(Optional<Target> target, LongSupplier nanos) {

    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);

    /** For the copy, five minutes of waiting for apt's lock, and the download of the dependencies. */
    private static final Duration INSTALL_LIMIT = Duration.ofMinutes(20);

    private static final String AS_ROOT = "if [ \"$(id -u)\" = 0 ]; then exec \"$@\"; else exec sudo -n \"$@\"; fi";

    /** Some systems leave the archive's commands, in /usr/local/bin, out of the path of sudo. */
    private static final String PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final int SSH_FAILED = 255;

    /** Changes nothing on the host. */
    HostFacts inspect(String managerIp) {
        List<String> lines = run("inspect.sh", List.of(managerIp), List.of(), ANSWER_LIMIT, "the check of the host")
                .lines()
                .toList();
        var facts = new HostFacts(lines, Optional.empty());
        if (!facts.has("command")) {
            return facts;
        }
        try (Daemon daemon = daemon().ofAnyVersion()) {
            return new HostFacts(lines, Optional.of(Queries.self(daemon)));
        } catch (UnreachableFailure _) {
            return facts;
        }
    }

    /** Installs the packages, if any. Afterwards the daemon of the installed package runs. */
    void install(List<Deb> packages) {
        List<String> arguments = new ArrayList<>();
        arguments.add(packages.isEmpty() ? "-" : packages.getFirst().version().text());
        packages.forEach(deb -> arguments.add(deb.name() + ":" + size(deb.file())));
        run("install.sh", arguments, packages.stream().map(Deb::file).toList(), INSTALL_LIMIT, "the installation");
    }

    /** Gives the daemon the option {@code --open-firewall} for good, and restarts it. */
    void openFirewall() {
        run("open-firewall.sh", List.of("/etc/default/musterd"), List.of(), INSTALL_LIMIT, "the restart of musterd");
    }

    /** The host's daemon. Requests, and the tokens and keys in them, go through standard input. */
    Daemon daemon() {
        var address = new DaemonAddress.Piped(
                target.map(Target::name).orElse("this host"),
                asRoot(List.of("muster", "--host", DaemonAddress.DEFAULT, "system", "dial-stdio")));
        return new Daemon(() -> address, nanos, ANSWER_LIMIT);
    }

    /**
     * Joins, and returns the id of the new node. If the cluster has admitted the host but the join is slow, the daemon
     * reports a timeout and keeps trying. That is only a warning.
     */
    static String join(Daemon daemon, JoinRequest request, Consumer<String> warn) {
        try {
            return daemon.call(NodeCalls.join(), request).getNodeId();
        } catch (DaemonFailure failure) {
            String id =
                    failure.code().equals("unavailable") ? Queries.self(daemon).getNodeId() : "";
            if (id.isEmpty()) {
                throw failure;
            }
            warn.accept(failure.daemonMessage());
            return id;
        }
    }

    private String run(String script, List<String> arguments, List<Path> input, Duration limit, String what) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", ResourceText.of(Host.class, script), "muster"));
        words.addAll(arguments);
        Subprocess ended = Subprocess.run(asRoot(words), input, limit, what);
        if (ended.status() != 0) {
            throw new CommandFailure(reason(ended, what));
        }
        return ended.out();
    }

    private List<String> asRoot(List<String> words) {
        List<String> line = new ArrayList<>(List.of("sh", "-c", AS_ROOT, "muster", "env", PATH));
        line.addAll(words);
        return target.map(ssh -> ssh.ssh(line)).orElse(line);
    }

    /** Why a script failed, and what to do. ssh and sudo have one exit code for all causes, so their words decide. */
    String reason(Subprocess ended, String what) {
        String said = ended.err();
        if (ended.status() == SSH_FAILED && target.isPresent()) {
            String login = "'ssh " + String.join(" ", target.get().login()) + "'";
            if (said.contains("HOST IDENTIFICATION HAS CHANGED")) {
                return "its host key differs from the one that ssh knows: run " + login + " for details";
            }
            if (said.contains("Host key verification failed")) {
                return "ssh does not know its host key: run " + login + " once, check the fingerprint and accept it";
            }
            if (said.contains("Permission denied (")) {
                return said.lines().toList().getLast() + " " + login
                        + " must work without a prompt: use a key, and ssh-add if it has a passphrase";
            }
            if (!said.startsWith("ssh:")) {
                return "the connection was lost during " + what + (said.isEmpty() ? "" : " (" + said + ")")
                        + ": run the command again";
            }
        }
        if (said.lines()
                .anyMatch(line -> line.matches("sudo.*(password|authentication|terminal|tty).*|.*sudo: not found"))) {
            return "log in as root, or as a user who may use sudo without a password (" + said + ")";
        }
        String output = said.isEmpty() ? ended.out() : said;
        return output.isEmpty() ? what + " ended with exit code " + ended.status() : output;
    }

    private static long size(Path file) {
        try (InputStream _ = Files.newInputStream(file)) {
            return Files.size(file);
        } catch (IOException failure) {
            throw new CommandFailure("cannot read " + failure.getMessage());
        }
    }
}
