package dev.muster.worker.image.pull;

import dev.muster.api.Digests;
import dev.muster.host.AtomicFiles;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Hard links to and from the blobs of a private containerd, so that a layer is written once on a host. Where no link can
 * be made, the caller copies the layer. Thread-safe.
 *
 * @param directory empty for an external containerd
 */
public record BlobLinks(Optional<Path> directory) {
    private static final System.Logger LOG = System.getLogger(BlobLinks.class.getName());
    private static final int BUFFER_BYTES = 1 << 18;
    private static final int PROGRESS_BYTES = 16 * BUFFER_BYTES;

    /** Gives containerd's blob another name. False if that is not possible. */
    boolean linkFromContainerd(String digest, Path link) {
        try {
            if (directory.isPresent()) {
                Files.createLink(link, blob(digest));
            }
            return directory.isPresent();
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Puts an intact file among containerd's blobs. A writer of that blob then begins at its end, as it does for a blob
     * of another namespace (containerd's docs/ops.md, "content_sharing_policy"). containerd does not check such a blob,
     * so this method does. Its garbage collector removes a link that no writer has claimed.
     */
    void linkToContainerd(Path file, Descriptor layer, PullProgress progress) {
        if (directory.isEmpty() || Files.exists(blob(layer.digest()))) {
            return;
        }
        try {
            var blobs = Files.createDirectories(directory.get());
            if (device(file).equals(device(blobs)) && isIntact(file, layer, progress)) {
                Files.createLink(blob(layer.digest()), file);
                AtomicFiles.sync(blobs);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot link {0} into containerd: {1}", file, e.toString());
        }
    }

    private Path blob(String digest) {
        return directory.orElseThrow().resolve(digest.substring(digest.indexOf(':') + 1));
    }

    private static Object device(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }

    @SuppressWarnings("ThreadPriorityCheck") // A virtual thread would keep its carrier for the whole file.
    private static boolean isIntact(Path path, Descriptor layer, PullProgress progress) throws IOException {
        var hash = Digests.sha256();
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (var file = FileChannel.open(path)) {
            while (file.read(buffer.clear()) >= 0) {
                hash.update(buffer.flip());
                if (file.position() % PROGRESS_BYTES == 0) {
                    progress.layer(layer.digest(), Phase.DOWNLOADING, file.position(), layer.size());
                    Thread.yield();
                }
            }
            return file.size() == layer.size() && Digests.of(hash).equals(layer.digest());
        }
    }
}
