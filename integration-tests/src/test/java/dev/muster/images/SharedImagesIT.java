package dev.muster.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.api.UploadLayerRequest;
import dev.muster.api.call.ImageCalls;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SshServer;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A developer builds with buildah outside the cluster, and deploys over ssh. No node can reach a registry. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Tag("group.copies")
@Order(117)
class SharedImagesIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int WORKER = 4;
    private static final String MUSTER = "muster -H ssh://root@node-1 ";
    private static final String DEPLOY = MUSTER + "stack deploy --build --detach=false -c stack.yml ";

    /** Random, so that the layer has this size too. It takes two parts of an upload. */
    private static final int PAGE_BYTES = 4_000_000;

    private static final String DOCKERFILE = """
        FROM nginx:alpine
        RUN rm /usr/share/nginx/html/index.html && ln -s /page /usr/share/nginx/html/index.html
        COPY page /
        """;

    private static final String STACK = """
        services:
          web:
            build: web
            ports: [{mode: host, published: 8133, target: 80}]
            deploy:
              mode: global
              update_config: {parallelism: 0, monitor: 1s}
              rollback_config: {parallelism: 0, monitor: 1s}
        """;

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final SshServer ssh;
    private final Underlay underlay;
    private String firstImage = "";
    private int demoted;

    SharedImagesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.ssh = SshServer.start(cluster, 1, cluster.dir().resolve("developer"));
        this.underlay = Underlay.withoutRegistry(cluster);
        // The containers of earlier tasks would keep their images on the nodes.
        cluster.type(1, "docker swarm update --task-history-limit 1").ok();
    }

    @AfterAll
    void restoreTheHosts() {
        underlay.close();
        ssh.close();
        cluster.type(1, "docker swarm update --task-history-limit 5").ok();
    }

    @Test
    @Order(1)
    void oneCommandBuildsAnImageAndRunsItOnAllNodes() throws IOException {
        assertThat(failure(cluster.type(WORKER, "docker pull nginx:alpine"))).contains("that this node can reach it");
        write("web/Dockerfile", DOCKERFILE);
        write("stack.yml", STACK);
        writePage(1);

        assertThat(ssh.outside(DEPLOY + "shop 2>&1").ok())
                .containsSubsequence("Building shop_web", "COPY page", "Sharing shop_web", "Creating service shop_web");

        awaitPage(1, List.of(1, 2, 3, WORKER));
        firstImage = cluster.type(1, "docker inspect -f '{{.Image}}' $(docker ps -qf name=shop_web)")
                .ok();
    }

    @Test
    @Order(2)
    void anUnchangedBuildRestartsNothing() {
        var before = deployed();

        assertThat(ssh.outside(DEPLOY + "shop").ok()).contains(": unchanged;", "Unchanged service shop_web");

        assertThat(deployed()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void aFailedBuildDeploysNothingAndSharesNoOtherImage() throws IOException {
        var before = deployed();
        var files = files(1);
        writePage(2);
        write("worker/Dockerfile", "FROM nginx:alpine\nRUN echo error $((6 * 7)); false\n");
        write("worker.yml", "services: {worker: {build: worker}}");

        assertThat(failure(ssh.outside(DEPLOY + "-c worker.yml shop >&2")))
                .containsSubsequence("Building shop_web", "error 42", "Nothing was deployed");

        assertThat(deployed()).isEqualTo(before);
        assertThat(files(1)).isEqualTo(files);
    }

    @Test
    @Order(4)
    void oneChangedLayerSendsThatLayerAndLittleMore() {
        long sent = underlay.bytes(
                "outside",
                "node-1",
                () -> assertThat(ssh.outside(DEPLOY + "shop").ok()).contains("1 of 5 layers is new"));

        System.out.println("sent for a layer of " + PAGE_BYTES + " bytes: " + sent);
        // A VPN adds its own headers, and drops some packets of a burst.
        long more = cluster.variable("MUSTER_VPN_MTU").isEmpty() ? 100_000 : PAGE_BYTES / 2;
        assertThat(sent - PAGE_BYTES).isBetween(0L, more);
        awaitPage(2, List.of(1, 2, 3, WORKER));
    }

    /** A manager that is demoted has neither its store nor a cache of layers. */
    @Test
    @Order(5)
    void aRollbackBringsTheImageFromAWorkerToAWorkerThatLacksIt() {
        demoted = swarm.leader(1) == 3 ? 2 : 3;
        Eventually.within(SOON, () -> assertThat(swarm.managers(1)).hasSize(3));
        cluster.type(1, "docker node demote node-" + demoted).ok();
        Eventually.within(SOON, () -> assertThat(files(demoted)).isEmpty());
        String unused = "curl -sSf --unix-socket ${DOCKER_HOST#unix://} 'http://d/system/df?type=image' | jq -e"
                + " 'any(.Images[]; .Id == \"" + firstImage + "\" and .Containers > 0) | not'";
        Eventually.within(SOON, () -> cluster.type(demoted, unused).ok());
        cluster.type(demoted, "docker rmi " + firstImage).ok();

        long sent = underlay.bytes("node-" + WORKER, "node-" + demoted, () -> {
            cluster.type(1, "docker service rollback -d shop_web").ok();
            awaitPage(1, List.of(1, 2, 3, WORKER));
        });

        assertThat(sent).isGreaterThan(PAGE_BYTES);
    }

    @Test
    @Order(6)
    void aPromotedManagerFetchesAllImages() {
        cluster.type(1, "docker node promote node-" + demoted).ok();
        swarm.awaitReachable(SOON, demoted, 1);

        Eventually.within(SOON, () -> assertThat(files(demoted)).isNotEmpty().isEqualTo(files(1)));
        Eventually.within(
                SOON,
                () -> assertThat(cluster.type(1, "muster image ls --shared --format '{{.Copies}}'")
                                .lines())
                        .containsOnly("3/3"));
    }

    @Test
    @Order(7)
    void archivesThatAreCutOffOrDamagedLeaveNothing() throws IOException {
        var before = files(1);
        writePage(3);
        ssh.outside("""
            printf 'FROM scratch\\nCOPY page /' | buildah build -q -f - -t oci-archive:page.tar web
            head -c 2000000 page.tar >cut.tar
            echo damage | dd of=page.tar bs=1 seek=2000000 conv=notrunc
            """).ok();

        assertThat(failure(ssh.outside(MUSTER + "image share -i - bad:1 <cut.tar")))
                .contains("ends in the middle");
        assertThat(failure(ssh.outside(MUSTER + "image share -i page.tar bad:1")))
                .contains("damaged");

        assertThat(files(1)).isEqualTo(before);
    }

    @Test
    @Order(8)
    void anUploadGoesOnWhereItStoppedAndLeavesNothingIfItIsRefused() throws IOException {
        var before = files(1);
        String digest = Digests.of(page(4), "sha256");
        var layer = Blob.newBuilder().setDigest(digest).setDiffId(digest).setSize(PAGE_BYTES);
        var half = ByteString.copyFrom(page(4), 0, PAGE_BYTES / 2);
        upload(layer, 0, half);

        assertThat(upload(layer, 0, ByteString.EMPTY)).isEqualTo(half.size());
        assertThatIOException()
                .isThrownBy(() -> upload(layer, half.size(), half))
                .withMessageContaining("digest");
        assertThatIOException()
                .isThrownBy(() -> upload(layer.setSize(11L << 30), 0, half))
                .withMessageContaining("larger than 10.0 GB");

        assertThat(files(1)).isEqualTo(before);
    }

    @Test
    @Order(9)
    void dockersClientDeploysAnImageWhoseManagerWasLostRightAfterTheShare() throws IOException {
        write("named.yml", STACK.replace("build: web", "build: web\n    image: shop:3"));
        ssh.outside("buildah build -q --layers --format docker --from docker.io/library/nginx:alpine -t shop:3 web")
                .ok();

        ssh.outside(MUSTER + "image share --from buildah shop:3").ok();
        cluster.host("poweroff", 1);

        Eventually.within(SOON, () -> assertThat(swarm.leader(2)).isNotEqualTo(1));
        assertThat(cluster.type(2, "docker stack deploy -c " + ssh.folder() + "/named.yml shop 2>&1")
                        .ok())
                .doesNotContain("could not be accessed");
        awaitPage(3, List.of(2, 3, WORKER));
        cluster.host("start", 1);
        awaitPage(3, List.of(1));
        swarm.awaitReachable(SOON, 1, 1);
        cluster.type(1, "muster image unshare shop:3 shop_web").ok();
    }

    /** The same happens to the other managers after a forced new cluster, when theirs may be the last copies. */
    @Test
    @Order(10)
    void aManagerThatMissesItsDemotionKeepsItsImages() {
        Eventually.within(SOON, () -> assertThat(files(3)).isNotEmpty().isEqualTo(files(1)));
        var before = files(3);
        cluster.host("poweroff", 3);
        Eventually.within(SOON, () -> assertThat(swarm.managers(1)).containsExactly(1, 2));
        cluster.type(1, "docker node demote node-3").ok();
        Eventually.within(SOON, () -> assertThat(swarm.nodes(1)).contains("node-3 Down"));

        cluster.host("start", 3);
        swarm.awaitWorker(SOON, 3);
        assertThat(files(3)).isEqualTo(before);

        cluster.type(1, "docker node promote node-3").ok();
        swarm.awaitReachable(SOON, 3, 1);
    }

    private long upload(Blob.Builder layer, long offset, ByteString data) throws IOException {
        var request = UploadLayerRequest.newBuilder()
                .setLayer(layer)
                .setOffset(offset)
                .setData(data);
        return new UnixHttp(Path.of(cluster.variable("MUSTER_NODE_1_SOCKET")))
                .call(ImageCalls.uploadLayer(), request.build())
                .getOffset();
    }

    private static String failure(Run run) {
        assertThat(run.exit()).as("%s", run).isEqualTo(1);
        return run.err();
    }

    private void write(String name, String text) throws IOException {
        Path file = ssh.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static byte[] page(int version) {
        byte[] bytes = new byte[PAGE_BYTES];
        new Random(version).nextBytes(bytes);
        return bytes;
    }

    private void writePage(int version) throws IOException {
        Files.write(ssh.folder().resolve("web/page"), page(version));
    }

    private void awaitPage(int version, List<Integer> hosts) {
        String expected = Digests.of(page(version), "sha256");
        for (int host : hosts) {
            Eventually.within(
                    SOON,
                    () -> assertThat("sha256:"
                                    + ssh.outside("curl -sSfm 20 -o served " + cluster.address(host)
                                                    + ":8133; sha256sum served")
                                            .ok())
                            .as("page %d on node-%d", version, host)
                            .startsWith(expected));
        }
    }

    /** The specs of the stack's services, and their tasks. */
    private List<String> deployed() {
        return cluster
                .type(
                        1,
                        "docker service inspect -f '{{json .Spec}}' $(docker stack services -q shop) && docker stack ps -q shop")
                .lines()
                .stream()
                .sorted()
                .toList();
    }

    /** The complete and the partial files of shared images on a host. */
    private List<String> files(int host) {
        String store = cluster.dir() + "/node-" + host + "/shared-images";
        return cluster
                .type(host, "[ ! -e " + store + " ] || find " + store + " -type f -printf '%P %s\\n'")
                .lines()
                .stream()
                .sorted()
                .toList();
    }
}
