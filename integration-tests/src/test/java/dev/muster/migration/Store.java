package dev.muster.migration;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.NumberedWrites;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A stack that begins in Docker Swarm. It has PostgreSQL under {@link NumberedWrites}, a global service with a config and two binary
 * secrets, and a job on its network that has completed.
 */
final class Store {
    static final int SERVICES = 4;
    static final int VOLUME_HOST = 2;

    private static final String STACK = """
        version: "3.8"
        services:
          db:
            image: postgres:15-alpine
            environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
            volumes: ["db:/var/lib/postgresql/data"]
            deploy: {endpoint_mode: dnsrr, restart_policy: {delay: 1s}, placement: {constraints: [node.labels.type==database]}}
          writer:
            image: postgres:15-alpine
            volumes: ["$DIR:/out"]
            entrypoint: [sh, /out/write.sh, db]
            # Without a check, Muster would wait for it to listen on the port of its image.
            healthcheck: {test: [CMD, "true"], interval: 2s}
            stop_signal: SIGKILL
            deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.role==manager]}}
          site:
            image: busybox:1.36
            command: [httpd, -f, -h, /pages]
            stop_signal: SIGKILL
            ports: [{target: 80, published: 8080, mode: host}]
            configs: [{source: page, target: /pages/index.html}]
            secrets: [key, token]
            deploy: {mode: global, endpoint_mode: dnsrr}
        volumes: {db: {}}
        configs: {page: {file: ./page}}
        secrets: {key: {file: ./key}, token: {external: true, name: $NAME-token}}
        """;

    private final TestCluster cluster;
    private final String name;
    private final Path directory;
    private final NumberedWrites writes;

    /** Text with which the token begins, to search for. The token is in no file. */
    private final String mark = HexFormat.of().formatHex(new SecureRandom().generateSeed(15));

    private final byte[] token = binary(mark);
    private final byte[] key = binary("");

    /** Returns when the database takes writes. */
    Store(TestCluster cluster, String name) throws IOException {
        this.cluster = cluster;
        this.name = name;
        directory = cluster.dir().resolve("outside").resolve(name);
        writes = new NumberedWrites(directory);
        Files.writeString(
                directory.resolve("stack.yml"),
                STACK.replace("$DIR", directory.toString()).replace("$NAME", name));
        Files.writeString(directory.resolve("page"), "page of " + name);
        Files.write(directory.resolve("key"), key);
        Side.swarm(cluster)
                .type(1, """
            docker node update --label-add type=database node-%1$d
            echo %2$s | base64 -d | docker secret create %3$s-token -
            docker stack deploy -c %4$s/stack.yml %3$s
            docker service create -d --name %3$s-job --mode replicated-job --network %3$s_default --endpoint-mode dnsrr \\
                --user 0 --mount type=bind,source=%4$s,target=/out busybox:1.36 sh -c 'echo ran >>/out/job'
            """.formatted(VOLUME_HOST, Base64.getEncoder().encodeToString(token), name, directory))
                .ok();
        awaitWrites();
    }

    /** It ends with a line end, which must not be trimmed. */
    private static byte[] binary(String start) {
        byte[] bytes = new byte[20_000];
        new SecureRandom().nextBytes(bytes);
        System.arraycopy(start.getBytes(US_ASCII), 0, bytes, 0, start.length());
        bytes[bytes.length - 1] = '\n';
        return bytes;
    }

    String network() {
        return name + "_default";
    }

    void awaitWrites() {
        int before = writes.acknowledged("db").size();
        Eventually.within(
                Side.SOON,
                () -> assertThat(writes.acknowledged("db").size())
                        .as("acknowledged writes")
                        .isGreaterThan(before + 3));
    }

    /** The stack works in one cluster, with every acknowledged write, and the other runs nothing. */
    void requireIn(Side side, Side other) throws IOException {
        assertThat(other.containers()).as("containers in the other cluster").isEmpty();
        awaitWrites();
        var acknowledged = writes.acknowledged("db");
        var rows = side.type(VOLUME_HOST, exec("db") + "psql -qAt -U postgres -c 'select n from writes'")
                .lines();
        assertThat(acknowledged)
                .as("lost writes")
                .filteredOn(Predicate.not(Set.copyOf(rows)::contains))
                .isEmpty();
        for (int host = 1; host <= Integer.parseInt(cluster.variable("MUSTER_NODES")); host++) {
            assertThat(cluster.outside("curl", "-sSm", "20", cluster.address(host) + ":8080")
                            .ok())
                    .isEqualTo("page of " + name);
            assertThat(side.type(host, exec("site") + "sha256sum /run/secrets/key /run/secrets/token | cut -c1-64")
                            .lines())
                    .as("the secrets on node-" + host)
                    .containsExactly(sha256(key), sha256(token));
        }
        assertThat(Files.readAllLines(directory.resolve("job")))
                .as("runs of the job")
                .hasSize(1);
    }

    private String exec(String service) {
        return "docker exec $(docker ps -qf name=" + name + "_" + service + ") ";
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The command with which a user deploys the unchanged file to Muster. */
    String deployment() {
        return "muster stack deploy --detach=false -c " + directory + "/stack.yml " + name;
    }

    /**
     * Searches for the token, also in Base64. This machine does not see the hosts' tmpfs mounts. The page is searched for too, which
     * shows that the search works.
     */
    void requireTokenOnNoDisk() {
        String encoded = Base64.getEncoder().encodeToString(mark.getBytes(US_ASCII));
        assertThat(filesWith(mark, encoded)).as("files with the secret").isEmpty();
        assertThat(filesWith("page of " + name)).contains(directory + "/page");
    }

    /** In the hosts' own directories, and in the temporary ones that they share. Files may disappear meanwhile. */
    private List<String> filesWith(String... texts) {
        String search = "grep -rlsF -D skip -e '" + String.join("' -e '", texts) + "' ";
        return Run.command(
                        Side.SOON,
                        List.of(
                                "sh",
                                "-c",
                                "export LC_ALL=C; " + search + cluster.dir()
                                        + "; find /tmp /var/tmp -maxdepth 2 -type f -newer " + directory
                                        + "/write.sh -exec " + search + "{} +; true"))
                .lines();
    }
}
