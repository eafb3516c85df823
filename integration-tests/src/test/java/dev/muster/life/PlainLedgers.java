package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.cluster.HostDirectories;
import dev.muster.cluster.Run;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stack with no {@code muster.} label, and a PostgreSQL under numbered {@link Writes} on each kind of storage. The promise: each
 * database has all of its acknowledged writes, never has two tasks, and runs unless its data is on a host that is away. Not
 * thread-safe.
 */
final class PlainLedgers {
    static final String STACK = "plain";
    static final String TARGET = "/var/lib/postgresql/data";

    /** Where a database has its files. */
    enum Storage {
        NAMED_VOLUME,
        IMAGE_VOLUME,
        LOCAL_BIND,
        SHARED_BIND;

        String key() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        String service() {
            return STACK + "_" + key();
        }
    }

    static final List<Storage> ALL = List.of(Storage.values());

    private static final String PGDATA = TARGET + "/files";

    /** The user postgres of the image, who must own the files. */
    private static final int OWNER = 70;

    private static final String SERVICES = """
          $KEY:
            image: postgres:15-alpine
            entrypoint: [sh, /out/database.sh]
            environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1, PGDATA: $PGDATA, VERSION: "$VERSION"}
            volumes: ["$OUT:/out", $MOUNT]
            deploy: {restart_policy: {delay: 1s}, update_config: {order: $ORDER, monitor: 1s}}
          $KEY-writer:
            image: postgres:15-alpine
            entrypoint: [sh, -c, "sh /out/migrate.sh $KEY && sh /out/write.sh $KEY"]
            volumes: ["$OUT:/out"]
            stop_signal: SIGKILL
        """;

    private final Life life;
    private final HostDirectories directories;
    private final Map<Storage, Writes> writes = new EnumMap<>(Storage.class);

    /** The writes to the image's VOLUME before each removal of the stack. */
    private final List<Writes> earlier = new ArrayList<>();

    /** Where each database has last been seen running. */
    private final Map<Storage, Integer> hosts = new EnumMap<>(Storage.class);

    int version;
    String order = "stop-first";

    PlainLedgers(Life life) {
        this.life = life;
        this.directories = new HostDirectories(life.cluster);
    }

    /** All databases begin on that host, so that its first fault meets them all. */
    void create(int home) {
        ALL.forEach(this::beginWrites);
        Model.HOSTS.forEach(this::mountDirectories);
        for (int host : Model.HOSTS) {
            // A mistyped path exists too, so that nothing but a refusal keeps a task from starting there.
            life.cluster
                    .type(
                            host,
                            "mkdir -p %1$s/db %1$s/dbb %2$s/db %2$s/dbb"
                                    .formatted(directories.local(), directories.shared()))
                    .ok();
        }
        setOthers(home, "pause");
        deploy("muster").ok();
        life.await(() -> ALL.forEach(storage -> life.reported().runningTask(storage.service())));
        setOthers(home, "active");
    }

    private void setOthers(int home, String availability) {
        Model.HOSTS.stream()
                .filter(host -> host != home)
                .forEach(host -> life.type("docker node update --availability " + availability + " node-" + host)
                        .ok());
    }

    private void beginWrites(Storage storage) {
        var fresh = new Writes(life, "outside/" + storage.key() + "-" + earlier.size());
        fresh.create();
        writes.put(storage, fresh);
    }

    void mountDirectories(int host) {
        directories.mountLocal(host);
        directories.mountShared(host, "uid=" + OWNER);
    }

    /** What is mounted for the database, as in a stack file. Empty for the image's VOLUME. */
    String mount(Storage storage) {
        return switch (storage) {
            case NAMED_VOLUME -> "db:" + TARGET;
            case IMAGE_VOLUME -> "";
            case LOCAL_BIND -> directories.local() + "/db:" + TARGET;
            case SHARED_BIND -> directories.shared() + "/db:" + TARGET;
        };
    }

    Run deploy(String client) {
        return deploy(client, this::mount);
    }

    Run deploy(String client, Function<Storage, String> mounts) {
        var file = ALL.stream()
                .map(storage -> SERVICES.replace("$KEY", storage.key())
                        .replace("$PGDATA", PGDATA)
                        .replace("$VERSION", "" + version)
                        .replace("$OUT", writes(storage).source())
                        .replace("$MOUNT", mounts.apply(storage))
                        .replace("$ORDER", order))
                .collect(Collectors.joining("", "version: '3.8'\nservices:\n", "volumes: {db: {}, dbb: {}}\n"));
        return life.type(client + " stack deploy -d -c - " + STACK + " <<'END'\n" + file + "END");
    }

    /** The image's VOLUME of the new service starts empty. Its old files stay, also after a prune. */
    void deployAnew(String client) {
        int host = host(Storage.IMAGE_VOLUME);
        var container = Reported.container(life.reported().runningTask(Storage.IMAGE_VOLUME.service()));
        var volume = life.cluster
                .type(host, "docker inspect -f '{{range .Mounts}}{{.Name}}{{end}}' " + container)
                .ok();
        var old = writes(Storage.IMAGE_VOLUME);
        life.type(client + " stack rm " + STACK).ok();
        earlier.add(old);
        beginWrites(Storage.IMAGE_VOLUME);
        deploy(client).ok();

        life.await(() -> assertThat(
                        life.cluster.type(host, "docker ps -aq --no-trunc").lines())
                .doesNotContain(container));
        life.type(host, client + " volume prune -f").ok();
        var missing = old.allAcknowledged();
        Writes.numbers(life.type(
                                host,
                                "docker run --rm --network none -e PGDATA=%s -v %s:%s postgres:15-alpine sh -c \"docker-entrypoint.sh postgres >&2 & until %s; do kill -0 \\$! && sleep 1 || exit; done\""
                                        .formatted(PGDATA, volume, TARGET, Writes.SELECT))
                        .lines())
                .forEach(missing::remove);
        old.requireNoneOf(missing);
    }

    Writes writes(Storage storage) {
        return Objects.requireNonNull(writes.get(storage));
    }

    int host(Storage storage) {
        return Objects.requireNonNull(hosts.get(storage));
    }

    /** Passes once each database takes writes, or says why it waits for its host. */
    void check() {
        writes.values().forEach(Writes::requireNoOverlap);
        life.freezes.check();
        var reported = life.reported();
        var running = new EnumMap<Storage, JsonNode>(Storage.class);
        for (var storage : ALL) {
            if (storage == Storage.SHARED_BIND
                    || !hosts.containsKey(storage)
                    || life.model.activeHosts().contains(host(storage))) {
                running.put(storage, checkRunning(storage, reported));
            } else {
                assertThat(reported.tasks(storage.service()))
                        .as("the tasks of %s", storage.service())
                        .anyMatch(task -> task.path("DesiredState").asText().equals("running")
                                && task.at("/Status/Err")
                                        .asText()
                                        .matches(".*node-" + host(storage) + ", which is (down|drained).*"));
            }
        }
        running.forEach((storage, task) -> checkStored(storage, reported.host(task), task));
    }

    private JsonNode checkRunning(Storage storage, Reported reported) {
        var task = reported.runningTask(storage.service());
        assertThat(reported.host(task)).as("the host of %s", storage.service()).isIn(life.model.activeHosts());
        assertThat(task.at("/Spec/ContainerSpec/Env").toString())
                .as("the variables of %s", storage.service())
                .contains("\"VERSION=" + version + "\"");
        assertThat(reported.updateState(storage.service()))
                .as("the update of %s", storage.service())
                .isNotIn("updating", "rollback_started");
        writes(storage).checkRecent();
        return task;
    }

    private void checkStored(Storage storage, int host, JsonNode task) {
        var missing = writes(storage).allAcknowledged();
        missing.removeAll(writes(storage).stored(host, task));
        writes(storage).requireNoneOf(missing);
        hosts.put(storage, host);
    }

    String counts() {
        return Stream.concat(earlier.stream(), writes.values().stream())
                .map(one -> one.allAcknowledged().size() + " in " + one.name())
                .collect(Collectors.joining(", ", "acknowledged writes: ", ""));
    }
}
