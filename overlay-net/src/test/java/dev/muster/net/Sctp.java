package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.Lab;
import dev.muster.net.link.NetworkNamespace;
import java.nio.file.Path;

/** An SCTP server and client, from usrsctp. They use raw sockets, so the kernel needs no SCTP of its own. */
final class Sctp {
    static final int ECHO_PORT = 7;

    private static final String PROGRAMS = "/usr/lib/usrsctp/";

    private Sctp() {}

    /** Returns when the server runs. Its output names its clients. */
    static Background echoServer(NetworkNamespace namespace, Path log) {
        var server = Background.start(namespace, log, "exec stdbuf -oL " + PROGRAMS + "echo_server 0");
        Traffic.until(
                "the server has its socket", () -> Lab.procNet(namespace, "raw").contains(":0084"));
        return server;
    }

    /** Opens an association, sends a message, and expects it back. */
    static void exchange(NetworkNamespace from, String address, int port) {
        assertThat(Lab.shell(from, """
                        answers=$(mktemp); trap 'rm $answers' EXIT
                        { echo a-message; until grep -q a-message "$answers"; do sleep 0.05; done; } |
                            stdbuf -oL %sclient %s %d 0 0 >"$answers"
                        cat "$answers"
                        """.formatted(PROGRAMS, address, port))).contains("a-message");
    }
}
