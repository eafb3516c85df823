package dev.muster.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.DecryptFileRequest;
import dev.muster.cluster.CondaPackage;
import dev.muster.manager.control.sops.Sops;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Users keep files that are encrypted for a stack's key, so every version must derive the same key from a state. */
@Tag("slow")
@ParameterizedClass
@CsvSource({
    "FOURTH, age1xjfwrnn55svx2vnt37mnw70j28fuqmt96dt69rnwqp8wmx5thesq86l0py",
    "FIFTH, age1409vz9lf0z67h9lfxfestnq746h8e5rvzjv6zc2yl4tlwzeaw47sdzsa6f"
})
class ReleasedVaultTest {
    @Parameter(0)
    private Release release;

    @Parameter(1)
    private String publicKey;

    @Test
    @Tag("group.upgrade")
    void theStacksKeyOpensItsFile() throws Exception {
        var programs = CondaPackage.file("go-sops", "bin/sops").getParent();
        var sops = new Sops(Map.of("PATH", programs.toString()));

        var opened = sops.decrypt(release.backedUpState(), tokenFor(publicKey));

        assertThat(opened.getContent().toStringUtf8()).isEqualTo("gamma\n");
    }

    /** This needs no sops. */
    @Test
    void theAdviceForAnotherFileNamesTheSameKey() {
        var sops = new Sops(Map.of());

        assertThatThrownBy(() -> sops.decrypt(release.backedUpState(), tokenFor("age1other")))
                .hasMessageContaining("add " + publicKey);
    }

    private DecryptFileRequest tokenFor(String recipient) throws Exception {
        var text = Files.readString(release.resources().resolve("token.txt"));
        return DecryptFileRequest.newBuilder()
                .setName("vault")
                .setPath("token.txt")
                .setContent(ByteString.copyFromUtf8(text.replace(publicKey, recipient)))
                .build();
    }
}
