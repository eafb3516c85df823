package dev.muster.worker.route;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A command for HAProxy's socket, and the commands for each kind of change. Pure.
 *
 * @param success a part of the answer if it succeeds; empty: the whole answer is empty
 */
record SocketCommand(String text, String success) {
    /**
     * The commands that give a backend a server.
     *
     * @param disabled servers that HAProxy still has, as BACKEND/ADDRESS
     */
    static List<SocketCommand> enable(Backend backend, String address, int weight, Set<String> disabled) {
        var commands = new ArrayList<SocketCommand>();
        var server = backend.name() + "/" + address;
        if (!disabled.contains(server)) {
            commands.add(new SocketCommand(
                    "add server " + server + " " + address + backend.serverOptions(), "New server registered"));
        }
        if (weight != 1 || disabled.contains(server)) {
            commands.add(weight(server, weight));
        }
        if (backend.sticky()) {
            // HAProxy 2.6 gives a new server no cookie without this.
            commands.add(new SocketCommand("enable dynamic-cookie backend " + backend.name(), ""));
        }
        commands.add(new SocketCommand("enable server " + server, ""));
        return commands;
    }

    static SocketCommand weight(String server, int weight) {
        return new SocketCommand("set server " + server + " weight " + weight, "");
    }

    /** Its open connections stay. */
    static SocketCommand disable(String server) {
        return new SocketCommand("disable server " + server, "");
    }

    /** Fails while it has connections. */
    static SocketCommand delete(String server) {
        return new SocketCommand("del server " + server, "Server deleted");
    }

    static SocketCommand target(String prefix, String target) {
        return new SocketCommand("set map backends.map " + prefix + " " + target, "");
    }

    static SocketCommand draining(boolean draining) {
        return new SocketCommand("set map node.map draining " + draining, "");
    }

    /** Adds a line to a map or a list. */
    static SocketCommand line(String file, String line) {
        return new SocketCommand((file.endsWith(".map") ? "add map " : "add acl ") + file + " " + line, "");
    }

    static List<SocketCommand> certificate(ProxyPlan plan, String host, String pem, boolean first) {
        var file = ProxyPlan.certificateFile(host);
        var set = new SocketCommand("set ssl cert " + file + " <<\n" + pem, "Transaction created");
        var commit = new SocketCommand("commit ssl cert " + file, "Success!");
        return first
                ? List.of(
                        new SocketCommand("new ssl cert " + file, "New empty"),
                        set,
                        commit,
                        new SocketCommand(
                                "add ssl crt-list certificates.list <<\n" + plan.certificateLine(host) + "\n",
                                "Success!"))
                : List.of(set, commit);
    }

    boolean succeeded(String answer) {
        return success.isEmpty() ? answer.isEmpty() : answer.contains(success);
    }

    /** Shows no key. */
    @Override
    public String toString() {
        return text.lines().findFirst().orElse("");
    }
}
