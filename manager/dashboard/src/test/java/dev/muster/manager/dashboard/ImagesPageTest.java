package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.muster.api.Blob;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Platform;
import dev.muster.api.Reachability;
import dev.muster.api.SharedImage;
import dev.muster.api.SharedName;
import dev.muster.api.Timestamps;
import dev.muster.http.HttpFailure;
import dev.muster.manager.image.registry.LoginCluster;
import dev.muster.manager.monitoring.metrics.ImageMetrics;
import dev.muster.manager.monitoring.metrics.Scraped;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.metrics.Families;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImagesPageTest {
    private static final String OLD = "sha256:" + "a".repeat(64);
    private static final String NEW = "sha256:" + "b".repeat(64);

    private final LoginCluster cluster = new LoginCluster();
    private final LoginClusterPages pages = new LoginClusterPages(cluster);

    @BeforeEach
    void addManagersOfWhichOneIsDown() {
        for (var id : List.of("m1", "m2", "down")) {
            var node = Node.newBuilder().setId(id).setRole(NodeRole.ROLE_MANAGER);
            node.getDescriptionBuilder().setHostname(id);
            node.getManagerStatusBuilder()
                    .setLeader(id.equals("m1"))
                    .setReachability(
                            id.equals("down")
                                    ? Reachability.REACHABILITY_UNREACHABLE
                                    : Reachability.REACHABILITY_REACHABLE);
            put(node.build());
        }
    }

    private void put(Message object) {
        cluster.log.propose(
                new ChangeSetBuilder(cluster.now, "test").create(object).build());
    }

    private void store(String digest, String... holders) {
        put(SharedImage.newBuilder()
                .setId(digest)
                .addBlobs(Blob.newBuilder().setDigest(digest).setSize(1 << 20))
                .addBlobs(Blob.newBuilder().setDigest("base").setSize(40 << 20))
                .addPlatforms(Platform.newBuilder().setOs("linux").setArchitecture("arm64"))
                .putCopyFailures("down", "no space")
                .addAllHolders(List.of(holders))
                .build());
    }

    private void name(String digest) {
        put(SharedName.newBuilder()
                .setId("docker.io/library/app:1")
                .setDigest(digest)
                .setSharedAt(Timestamps.of(cluster.now.minusSeconds(300)))
                .setSharedBy("bob")
                .build());
    }

    private String page(String path) throws IOException {
        return pages.get(UserRole.OPERATOR, path);
    }

    private void unshare(String typed, String digest) throws IOException {
        pages.post(UserRole.OPERATOR, "unshare-image", Map.of("image", "app:1", "name", typed, "digest", digest));
    }

    @Test
    void followsAnImageFromItsSharingToItsReplacement() throws IOException {
        assertThat(page("images")).contains("no shared images", "muster image share app:1");
        store(OLD, "m1", "m2");
        var web = cluster.create("web", "app:1@" + OLD, "").getService();
        assertThat(page("services/web")).contains("is no longer shared under this name");

        store(NEW, "m1", "m2", "down");
        name(NEW);
        assertThat(page("services/web")).contains("was shared again 5 min ago by bob", "Look up the tag again");

        pages.post(
                UserRole.OPERATOR,
                "image",
                Map.of(
                        "id",
                        web.getId(),
                        "version",
                        Long.toString(web.getMeta().getVersion()),
                        "image",
                        "app:1@" + NEW));
        assertThat(page("services/web")).contains("It needs no registry");
        assertThat(page("images"))
                .contains(
                        "2 shared images, 44MB in all",
                        "43MB",
                        "linux/arm64",
                        "2 of 3",
                        "down: no space",
                        "kept for a rollback of")
                .doesNotContain("too few", "3 of 3", "will be deleted");
        assertThat(page("images?q=app:1")).contains(NEW).doesNotContain(OLD);
    }

    @Test
    void unsharesOnlyWhatWasShownAndConfirmed() throws IOException {
        store(NEW, "m1");
        name(NEW);
        assertThat(pages.get(UserRole.DEPLOYER, "images"))
                .contains("1 has too few copies")
                .doesNotContain("Unshare");
        assertThat(page("")).as("no service runs it").doesNotContain("shared image");
        assertThatThrownBy(() -> unshare("app", NEW)).hasMessageContaining("Nothing was removed");
        assertThatThrownBy(() -> unshare("app:1", OLD)).isInstanceOf(HttpFailure.class);

        unshare("app:1", NEW);

        assertThat(page("images")).contains("no name", "will be deleted in 24 h");
        assertThat(pages.get(UserRole.ADMIN, "audit")).contains("UnshareImage", "shared name app:1");
    }

    @ParameterizedTest
    @CsvSource({"m1, is on only 1 of 3 managers, 0", "down, is only on managers that are down, 1", "removed, is lost, 1"
    })
    void anImageInUseWithTooFewCopiesIsAProblemEverywhere(String holder, String text, int unavailable)
            throws IOException {
        cluster.create("web", "app:1@" + NEW, "");
        store(NEW, holder);
        name(NEW);

        for (var path : List.of("", "images", "services/web")) {
            assertThat(page(path)).as(path).contains("The shared image app:1</a> " + text);
        }
        var metrics = new Families();
        ImageMetrics.add(cluster.state(), metrics);
        assertThat(Scraped.lines(metrics, "muster_"))
                .contains("muster_shared_images_at_risk 1.0", "muster_shared_images_unavailable " + unavailable + ".0");
    }
}
