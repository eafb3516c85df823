package dev.muster.manager.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FeatureLevel;
import dev.muster.api.PruneSharedImagesRequest;
import dev.muster.api.UnshareImageRequest;
import dev.muster.manager.image.shared.TestLayer;
import dev.muster.manager.state.query.SharedImageList;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shared images on whole managers, with their threads, Raft and TLS. */
@Timeout(180)
@Tag("slow")
@Tag("group.copies")
class ImageManagersTest {
    @Test
    void anImageSharedThroughAFollowerReachesANewManagerAndIsPrunedEverywhere(@TempDir Path directory) {
        try (var managers = new TestNodes(directory)) {
            var first = managers.found("m1/manager", FeatureLevel.CURRENT);
            var second = managers.join("m2/manager", first);
            TestNodes.await("both vote", () -> TestNodes.reachable(second, second.id()));
            var control = second.manager().control();
            var layer = TestLayer.random(1);
            var file = layer.blob().getDigest().replace(':', '/');

            var request = TestLayer.uploaded(control.shares(), "app", layer);
            while (control.shares().share(request).getPending()) {
                request = request.toBuilder().setRepeat(true).build();
            }
            assertThat(first.config().imagesDirectory().resolve(file))
                    .hasBinaryContent(layer.bytes().toByteArray());

            var third = managers.join("m3/manager", first);
            TestNodes.await(
                    "the new one has a copy",
                    () -> SharedImageList.of(first.manager().states().current())
                                    .getEntries(0)
                                    .getCopies()
                            == 3);
            assertThat(third.config().imagesDirectory().resolve(file)).exists();

            control.images()
                    .unshare(UnshareImageRequest.newBuilder().setName("app").build());
            control.shares().prune(PruneSharedImagesRequest.getDefaultInstance());
            TestNodes.await(
                    "the files are gone",
                    () -> managers.running().stream()
                            .noneMatch(one ->
                                    Files.exists(one.config().imagesDirectory().resolve(file))));
        }
    }
}
