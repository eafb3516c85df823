package dev.muster.worker.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.muster.worker.event.HostEvents;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a plugin that counts mounts as strictly as rclone does. */
class PluginVolumesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path home;

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Set<String> mounts = ConcurrentHashMap.newKeySet();
    private final CountDownLatch thaw = new CountDownLatch(1);
    private final List<HttpServer> servers = new ArrayList<>();
    private volatile boolean hung;

    @AfterEach
    void stop() {
        thaw.countDown();
        servers.forEach(server -> server.stop(0));
    }

    private void startPlugin(String name, String kind) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            var user = new ObjectMapper()
                    .readTree(exchange.getRequestBody())
                    .path("ID")
                    .asText();
            var answer = answer(exchange.getRequestURI().getPath().replaceFirst(".*[.]", ""), user, kind)
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        servers.add(server);
        Files.writeString(
                home.resolve(name + ".spec"),
                "tcp://127.0.0.1:" + server.getAddress().getPort() + "\n");
    }

    private String answer(String method, String user, String kind) throws IOException {
        if (!user.isEmpty()) {
            calls.add(method + " " + user);
        }
        var answer = switch (method) {
            case "Activate" -> "{'Implements':['" + kind + "']}";
            case "Mount" ->
                !user.equals("unwelcome") && mounts.add(user) ? "{'Mountpoint':'" + home + "'}" : "{'Err':'not you'}";
            case "Unmount" -> mounts.remove(user) ? "{}" : "{'Err':'not mounted'}";
            default -> "{}";
        };
        try {
            if (hung && method.equals("Mount")) {
                thaw.await();
            }
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        return answer.replace('\'', '"');
    }

    private LocalVolumes daemon(Duration timeout) {
        return LocalVolumes.open(
                home.resolve("volumes"),
                () -> Instant.EPOCH,
                new HostEvents(),
                new VolumePlugins(List.of(home), timeout),
                "");
    }

    private static Volume use(LocalVolumes volumes, String user, String name, String driver) {
        return volumes.use(user, new VolumeRequest(name, driver, Map.of(), Map.of(), false), VolumeFiller.none());
    }

    private static void tendUntil(LocalVolumes volumes, BooleanSupplier condition) {
        Awaitility.await().atMost(PATIENCE).until(() -> {
            volumes.tendPlugins();
            return condition.getAsBoolean();
        });
    }

    @Test
    void reportsTheVolumePluginsThatRun() throws IOException {
        var volumes = daemon(PATIENCE);
        startPlugin("disks", "VolumeDriver");
        startPlugin("weave", "NetworkDriver");
        Files.writeString(home.resolve("odd.spec"), "tcp://127.0.0.1:99999");
        tendUntil(volumes, () -> volumes.plugins().names().equals(List.of("disks")));
        assertThatThrownBy(() -> use(volumes, "a", "db", "weave")).hasMessageContaining("\"weave\" not found");
        assertThatThrownBy(() -> use(volumes, "a", "db", "odd")).hasMessageContaining("must have one address");

        servers.removeFirst().stop(0);

        tendUntil(volumes, () -> volumes.plugins().names().isEmpty());
    }

    @Test
    void aPluginsVolumeMayHaveANameThatALocalOneCannot() throws IOException {
        startPlugin("disks", "VolumeDriver");
        var name = "gv/app,size=1+%41";
        use(daemon(PATIENCE), "a", name, "disks");

        var restarted = daemon(PATIENCE);
        assertThat(restarted.list()).map(Volume::name).containsExactly(name);
        assertThat(restarted.inspect("gv")).isEmpty();
        restarted.release("a", false);
        assertThat(calls).containsExactly("Mount a", "Unmount a");
        restarted.remove(name, false);
        assertThat(restarted.list()).isEmpty();

        assertThatThrownBy(() -> use(restarted, "a", name, "local")).hasMessageContaining("invalid characters");
        for (var invalid : List.of("/gv", "..", "gv/../app", "g v", "g" + "/".repeat(85))) {
            assertThatThrownBy(() -> use(restarted, "a", invalid, "disks")).hasMessageContaining("invalid volume name");
        }
    }

    @Test
    void eachMountIsUnmountedOnceAcrossRestarts() throws IOException {
        startPlugin("disks", "VolumeDriver");
        var first = daemon(PATIENCE);
        assertThat(use(first, "a", "db", "disks:latest").mountpoint()).isEqualTo(home);
        use(first, "a", "db", "disks");
        use(first, "b", "db", "");
        assertThatThrownBy(() -> use(first, "unwelcome", "db", ""))
                .hasMessage("volume plugin disks failed in mounting volume db: not you");
        assertThatThrownBy(() -> use(first, "c", "db", "local")).hasMessageContaining("exists with the driver disks");

        var second = daemon(PATIENCE);
        use(second, "b", "db", "");
        List.of("a", "a", "b", "unwelcome").forEach(user -> second.release(user, false));
        daemon(PATIENCE).release("a", true);

        assertThat(calls)
                .containsExactly(
                        "Mount a", "Mount b", "Mount unwelcome", "Unmount b", "Mount b", "Unmount a", "Unmount b");
        assertThat(new NodeVolumes(second, Map::of).prune(_ -> true).names()).isEmpty();
    }

    @Test
    void anUnmountWaitsForAPluginThatIsAway() throws IOException {
        startPlugin("disks", "VolumeDriver");
        var first = daemon(PATIENCE);
        use(first, "a", "db", "disks");
        servers.removeFirst().stop(0);
        first.release("a", false);
        assertThatThrownBy(() -> first.remove("db", false)).hasMessageContaining("With --force");

        startPlugin("disks", "VolumeDriver");
        tendUntil(daemon(PATIENCE), () -> !Files.exists(home.resolve("volumes/db/mounts/a")));

        assertThat(calls).containsExactly("Mount a", "Unmount a");
    }

    @Test
    void aHungPluginDelaysOnlyItsOwnVolume() throws Exception {
        startPlugin("disks", "VolumeDriver");
        var volumes = daemon(PATIENCE);
        hung = true;
        var waiting = Thread.ofVirtual().start(() -> use(volumes, "a", "db", "disks"));
        tendUntil(volumes, () -> mounts.contains("a"));

        use(volumes, "b", "plain", "");
        volumes.release("b", false);

        assertThat(volumes.list()).extracting(Volume::driver).containsExactly("disks", "local");
        assertThat(waiting.isAlive()).isTrue();
        thaw.countDown();
        waiting.join();
    }

    @Test
    void aCallHasATimeLimit() throws IOException {
        startPlugin("disks", "VolumeDriver");
        hung = true;
        var plugin = new VolumePlugin("disks", servers.getFirst().getAddress(), Duration.ofSeconds(1));

        assertThatThrownBy(() -> plugin.mount("db", "a")).hasMessageEndingWith("it does not respond within 1 s");
    }
}
