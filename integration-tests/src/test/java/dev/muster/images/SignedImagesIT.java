package dev.muster.images;

import dev.muster.cluster.CondaPackage;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Trust rules, with signatures that cosign has put into the cluster's registry. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(116)
@Tag("group.containers")
class SignedImagesIT {
    @Test
    void onlySignedImagesRun(TestCluster cluster) throws IOException {
        Path folder = Files.createTempDirectory(cluster.dir(), "signed");
        Files.createSymbolicLink(folder.resolve("cosign"), CondaPackage.file("cosign", "bin/cosign"));

        new Transcript(cluster, 1, "docker").play("signatures", folder);
    }
}
