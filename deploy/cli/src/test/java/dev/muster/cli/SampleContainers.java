package dev.muster.cli;

import dev.muster.api.CreateContainerResponse;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicBoolean;

/** A daemon's answers about the container of {@link SampleCluster}. */
final class SampleContainers {
    private static final String UPGRADED = "HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n";

    /** An envelope with an {@code ExecOutput} whose end says nothing. */
    private static final String ENDED = "\0\0\0\0\u0002*\0";

    /** The status of a link to /g. */
    private static final String FILE = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nX-Docker-Container-Path-Stat: "
            + Base64.getEncoder().encodeToString("{\"linkTarget\":\"/g\"}".getBytes(StandardCharsets.ISO_8859_1))
            + "\r\n\r\n";

    private static final String CONTAINERS = "[{\"Id\":\"0123456789abcdef\",\"Names\":[\"/c\"],"
            + "\"Image\":\"nginx:1@sha256:0\",\"Command\":\"sleep a long time, and then longer\",\"Created\":1,"
            + "\"State\":\"running\",\"Status\":\"Up\",\"SizeRw\":1500}]";

    private SampleContainers() {}

    static void answer(FakeDaemon daemon) {
        // The image "missing" is there at every second request.
        var pulled = new AtomicBoolean();
        daemon.json("/containers/json", CONTAINERS)
                .json(
                        "/containers/c/json",
                        "{\"Id\":\"c\",\"State\":{\"Running\":true},\"Config\":{\"OpenStdin\":true}}")
                .raw(
                        NodeCalls.createContainer(),
                        request -> request.read(StandaloneSpec.parser())
                                                .getContainer()
                                                .getImage()
                                                .equals("missing")
                                        && !pulled.getAndSet(!pulled.get())
                                ? FakeDaemon.refusal(404, "not_found", "No such image")
                                : FakeDaemon.ok(CreateContainerResponse.newBuilder()
                                        .setId("c")
                                        .build()))
                .json("/containers/c", "")
                .json("/containers/c/start", "")
                .json("/containers/c/update", "{}")
                .json("/containers/prune", "{}")
                .json("/networks/front/connect", "")
                .json("/networks/front/disconnect", "")
                .json(
                        "/events",
                        "{\"Type\":\"container\",\"Action\":\"die\",\"Actor\":{\"ID\":\"c\"},\"timeNano\":1}\n")
                .json("/containers/c/stats", "{\"id\":\"0123456789abcdef\",\"name\":\"/c\"}")
                .json("/containers/0123456789abcdef/stats", "{\"id\":\"0123456789abcdef\",\"name\":\"/c\"}")
                .json("/containers/c/kill", "")
                .json("/containers/c/stop", "")
                .json("/containers/c/restart", "")
                .json("/containers/c/export", "archive")
                .json("/containers/c/logs", "")
                .json("/containers/c/exec", "{\"Id\":\"e\"}")
                .json("/exec/e/start", "")
                .json("/containers/c/wait", "{\"StatusCode\":0}")
                .raw("/containers/c/attach", _ -> UPGRADED.getBytes(StandardCharsets.ISO_8859_1))
                .raw(
                        "/containers/c/archive",
                        request -> request.method().equals("HEAD")
                                ? FILE.getBytes(StandardCharsets.ISO_8859_1)
                                : FakeDaemon.ok("application/x-tar", new byte[0]))
                .raw(ControlCalls.exec(), _ -> (UPGRADED + ENDED).getBytes(StandardCharsets.ISO_8859_1));
    }
}
