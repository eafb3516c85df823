package dev.muster.manager.image.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Digests;
import dev.muster.api.FindLayersRequest;
import dev.muster.api.ShareImageRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.SigningRegistry;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sharing asks a registry in which the tag a is signed. Deploys have no registry at all. */
class SignedSharesTest {
    private static final String NAME = "shop/web:a";

    private final TestLayer layer = TestLayer.plain(new byte[1024]);

    @AutoClose
    private ImageCluster cluster;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        cluster = new ImageCluster(root);
        cluster.registry.configs.add(Digests.of(builtOn(1).getConfig().toByteArray(), "sha256"));
        layer.upload(cluster.first.shares);
    }

    private ShareImageRequest.Variant builtOn(int day) {
        return TestLayer.variant("'architecture':'amd64','created':'2026-01-0" + day + "T00:00:00Z'", layer);
    }

    private String share(String name, int day) throws Exception {
        return cluster.first
                .share(ShareImageRequest.newBuilder()
                        .setName(name)
                        .addVariants(builtOn(day))
                        .build())
                .getImage()
                .getId();
    }

    private void trust(String key) {
        cluster.fixture.control.trust().set(SigningRegistry.rule("shop/*", key));
    }

    private String deploy(String image) {
        return cluster.fixture
                .service(ControlFixture.spec("", image))
                .getSpec()
                .getTask()
                .getContainer()
                .getImage();
    }

    @Test
    void onlyTheSignedImageOfANameIsShared() {
        trust(SigningRegistry.KEY);

        assertThatThrownBy(() -> cluster.first.shares.find(
                        FindLayersRequest.newBuilder().setName("shop/web:c").build()))
                .hasMessageContaining("no signature");
        assertThatThrownBy(() -> share("shop/web:c", 1)).hasMessageContaining("no signature");
        assertThatThrownBy(() -> share(NAME, 2)).hasMessageContaining("a different one");
        assertThatThrownBy(() -> cluster.first.shares.find(FindLayersRequest.newBuilder()
                        .setName(NAME)
                        .setNewBuild(true)
                        .build()))
                .hasMessageContaining("a new build");
        assertThat(cluster.images()).isEmpty();
    }

    @Test
    void theSignatureHoldsForItsRepositoryWhileItsKeyIsTrusted() throws Exception {
        trust(SigningRegistry.KEY);
        var digest = share(NAME, 1);

        assertThat(deploy(NAME)).isEqualTo(NAME + "@" + digest);
        assertThatThrownBy(() -> deploy("shop/api@" + digest)).hasMessageContaining("shared without a signature");
        trust(SigningRegistry.OTHER_KEY);
        assertThatThrownBy(() -> deploy(NAME)).hasMessageContaining("shared without a signature");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aNameFromBeforeTheRuleMustBeSharedAgain(int day) throws Exception {
        var before = share(NAME, day);
        trust(SigningRegistry.KEY);
        assertThatThrownBy(() -> deploy(NAME)).hasMessageContaining("shared without a signature");

        var signed = share(NAME, 1);

        assertThat(deploy(NAME)).endsWith(signed);
        assertThat(signed.equals(before)).isEqualTo(day == 1);
    }
}
