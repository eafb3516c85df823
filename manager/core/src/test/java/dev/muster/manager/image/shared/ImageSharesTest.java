package dev.muster.manager.image.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Actor;
import dev.muster.api.AuditSubject;
import dev.muster.api.Blob;
import dev.muster.api.PruneSharedImagesRequest;
import dev.muster.api.PruneSharedImagesResponse;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.SharedImage;
import dev.muster.blob.BlobStore;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.loop.Decision;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.query.SharedImageList;
import dev.muster.manager.state.write.CurrentActor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ImageSharesTest {
    private final TestLayer base = TestLayer.random(1);
    private final TestLayer top = TestLayer.random(2);

    @AutoClose
    private ImageCluster cluster;

    private ImageCluster.Manager first;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        cluster = new ImageCluster(root);
        first = cluster.first;
    }

    private ShareImageResponse share(String... variants) throws Exception {
        var request = TestLayer.uploaded(first.shares, "app", base).toBuilder().clearVariants();
        List.of(variants).forEach(fields -> request.addVariants(TestLayer.variant(fields, base)));
        return first.share(request.build());
    }

    private PruneSharedImagesResponse prune() {
        return first.shares.prune(PruneSharedImagesRequest.getDefaultInstance());
    }

    private JsonNode json(String digest) throws IOException {
        return new JsonMapper().readTree(first.file(digest).toFile());
    }

    @Test
    void writesAManifestAndOneAuditEntry() throws Exception {
        var plain = TestLayer.plain(new byte[1024]);
        var image = CurrentActor.as(
                        Actor.newBuilder().setName("ann").build(),
                        () -> first.shares.share(TestLayer.uploaded(first.shares, "app:1", plain, base, plain)))
                .getImage();
        var manifest = json(image.getId());
        var tar = "application/vnd.oci.image.layer.v1.tar";
        assertThat(manifest.path("layers").findValuesAsText("mediaType")).containsExactly(tar, tar + "+gzip", tar);
        assertThat(manifest.at("/config/digest").asText()).isEqualTo(image.getConfigs(0));
        assertThat(image.getBlobsList())
                .hasSize(4)
                .allSatisfy(blob -> assertThat(first.file(blob.getDigest())).hasSize(blob.getSize()));
        assertThat(cluster.fixture.state().audit().values()).singleElement().satisfies(entry -> {
            assertThat(entry.getSubjectsList())
                    .extracting(AuditSubject::getName)
                    .containsExactly("app:1");
            assertThat(entry.getDetail()).contains(image.getId());
        });
    }

    @Test
    void keepsTheDigestIfOnlyTheTimeOfTheBuildDiffers() throws Exception {
        var old = share("'architecture':'amd64','created':'1'");
        var rebuilt = share("'created':'2','history':[{}],'architecture':'amd64'");
        var changed = share("'architecture':'amd64','config':{'User':'1'}");
        assertThat(List.of(old, rebuilt, changed))
                .extracting(ShareImageResponse::getUnchanged)
                .containsExactly(false, true, false);
        assertThat(rebuilt.getImage().getId())
                .isEqualTo(old.getImage().getId())
                .isNotEqualTo(changed.getImage().getId());
    }

    @Test
    void writesAnIndexForSeveralPlatformsAndWarnsIfNoNodeHasOne() throws Exception {
        assertThat(share("'architecture':'arm64'").getWarningsList())
                .singleElement()
                .asString()
                .contains("no node can run app:latest: it is for linux/arm64");
        var both = share("'architecture':'arm64'", "'architecture':'amd64'");
        assertThat(both.getWarningsList()).isEmpty();
        assertThat(json(both.getImage().getId()).findValuesAsText("architecture"))
                .containsExactly("amd64", "arm64");
    }

    @Test
    void refusesInvalidImages() throws Exception {
        assertThatThrownBy(() -> share()).hasMessageContainingAll("1 to 16 platforms");
        assertThatThrownBy(() -> share("'a':1")).hasMessageContainingAll("no valid os and architecture");
        assertThatThrownBy(() -> share("]")).hasMessageContainingAll("not valid JSON");
        assertThatThrownBy(() -> share("'architecture':'arm64'", "'architecture':'arm64','variant':'v8'"))
                .hasMessageContainingAll("two of the images");
        assertThatThrownBy(() -> first.share("app@" + base.blob().getDigest(), base))
                .hasMessageContainingAll("without a digest");

        var request = ShareImageRequest.newBuilder()
                .setName("app")
                .addVariants(TestLayer.variant("'architecture':'amd64'", top));
        assertThatThrownBy(() -> first.share(request.build())).hasMessageContainingAll("does not have layer");
        request.getVariantsBuilder(0).setLayers(0, base.blob());
        assertThatThrownBy(() -> first.share(request.build()))
                .hasMessageContainingAll("do not match its configuration");
        assertThat(cluster.images()).isEmpty();
    }

    @Test
    void anUnusedImageGoesAfterADayWithTheFilesThatNoOtherNeeds() throws Exception {
        first.share("app", base, top);
        var current = first.share("app", base).getImage();
        assertThat(cluster.decide()).isEqualTo(Decision.wakeAt(cluster.fixture.now.plus(Duration.ofDays(1))));
        cluster.pass(Duration.ofHours(23));
        assertThat(first.file(top)).exists();
        cluster.pass(Duration.ofHours(1));
        assertThat(cluster.images()).extracting(SharedImage::getId).containsExactly(current.getId());
        assertThat(first.files()).hasSize(3).contains(first.file(base));
    }

    @Test
    void aKeptRevisionKeepsItsImage() throws Exception {
        var digest = first.share("app", base).getImage().getId();
        var service = cluster.fixture.service(ControlFixture.spec("web", "app@" + digest));
        assertThat(cluster.unshare("app").getServicesList()).containsExactly("web");
        cluster.fixture
                .control
                .services()
                .update(Specs.updateOf(service)
                        .setSpec(ControlFixture.spec("web", "other"))
                        .build());
        cluster.pass(Duration.ZERO);
        cluster.pass(Duration.ofDays(2));
        assertThat(prune().getDigestsList()).isEmpty();
        var entry = SharedImageList.of(cluster.fixture.state()).getEntries(0);
        assertThat(entry.getKeptForList()).containsExactly("web");
        assertThat(entry.getServicesList()).isEmpty();
        assertThat(entry.getCopies()).isOne();
    }

    @Test
    void aRemovalThatADeployOvertakesIsRejected() throws Exception {
        var digest = first.share("app", base).getImage().getId();
        cluster.unshare("app");
        cluster.pass(Duration.ZERO);
        cluster.fixture.now = cluster.fixture.now.plus(Duration.ofDays(1));
        var removal = cluster.decide().changeSets().getFirst();
        cluster.fixture.service(ControlFixture.spec("web", "app@" + digest));
        assertThat(cluster.fixture.log.propose(removal).accepted()).isFalse();
        cluster.pass(Duration.ZERO);
        assertThat(cluster.images().getFirst().hasUnusedSince()).isFalse();
    }

    @Test
    void aPruneSparesAnImageThatWasJustReplacedAndTheLayersOfAShareInProgress() throws Exception {
        first.share("app", base);
        var last = first.share("app", top).getImage();
        cluster.unshare("app");
        assertThat(prune())
                .isEqualTo(PruneSharedImagesResponse.newBuilder()
                        .addDigests(last.getId())
                        .setBusy(1)
                        .setBytes(last.getBlobsList().stream()
                                .mapToLong(Blob::getSize)
                                .sum())
                        .build());
        assertThat(first.file(top)).doesNotExist();

        var request = TestLayer.uploaded(first.shares, "other", base);
        cluster.pass(Duration.ofMinutes(2));
        prune();
        assertThat(first.files()).containsExactly(first.file(base));
        assertThat(first.share(request).getImage().getHoldersList()).containsExactly(first.id);
    }

    @Test
    void aManagerThatHasNotReadItsLogRemovesNothing() throws Exception {
        first.share("app", base);
        var empty = new LocalLog(new ClusterStates());
        var later = cluster.fixture.now.plus(Duration.ofDays(9));
        try (var store = new ImageStore(
                first.id, new BlobStore(first.directory, 0), empty, empty.states(), _ -> null, () -> later)) {
            store.pass();
        }
        assertThat(first.files()).hasSize(3);
    }
}
