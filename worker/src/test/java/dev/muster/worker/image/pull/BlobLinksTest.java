package dev.muster.worker.image.pull;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Digests;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlobLinksTest {
    @Test
    void containerdGetsNoLinkToADamagedFile(@TempDir Path directory) throws IOException {
        var blobs = directory.resolve("blobs");
        var links = new BlobLinks(Optional.of(blobs));
        byte[] bytes = {1, 2, 3};
        var layer = new Descriptor("", Digests.of(bytes, "sha256"), bytes.length);
        var file = directory.resolve("layer");

        links.linkToContainerd(Files.write(file, new byte[3]), layer, PullProgress.ignored());
        assertThat(blobs).isEmptyDirectory();

        links.linkToContainerd(Files.write(file, bytes), layer, PullProgress.ignored());
        assertThat(blobs).isNotEmptyDirectory();
    }
}
