package dev.muster.worker.image.pull;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.host.StateLock;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.format.ImageDocuments.Descriptor;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LayerCacheTest {
    @TempDir
    Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong spare = new AtomicLong(1000);
    private final AtomicInteger listeners = new AtomicInteger();
    private volatile boolean worker = true;
    private boolean portTaken;
    private LayerCache cache;

    private LayerCache newCache() {
        return new LayerCache(
                directory.resolve("cache"),
                new BlobLinks(Optional.of(directory)),
                new ClusterImages(),
                () -> LayerCache.RESERVE_BYTES + spare.get(),
                nanos::get,
                new Random(1));
    }

    @BeforeEach
    void open() {
        cache = newCache();
        cache.serveOn(new LayerCache.Port() {
            @Override
            public boolean isAvailable() {
                return worker;
            }

            @Override
            public StateLock.Held open() {
                if (portTaken) {
                    throw new IllegalStateException("the port is taken");
                }
                listeners.incrementAndGet();
                return listeners::decrementAndGet;
            }
        });
    }

    @AfterEach
    void close() {
        cache.clear();
        assertThat(listeners).hasValue(0);
    }

    private void keep(String letter) {
        cache.keep(
                "image",
                new Descriptor("", "sha256:" + letter.repeat(64), 100),
                () -> new ByteArrayInputStream(new byte[100]));
    }

    private List<String> files() {
        cache.trim();
        return Stream.of(directory.resolve("cache/sha256").toFile().list())
                .map(name -> name.substring(63))
                .sorted()
                .toList();
    }

    @Test
    void keepsALayerForAnHour() {
        keep("a");
        nanos.set(1);
        keep("b");
        nanos.set(LayerCache.LIFETIME.toNanos());

        assertThat(files()).containsExactly("b");
    }

    @Test
    void givesWayWhenTheDiskFills() {
        keep("a");
        keep("b");
        spare.set(199);
        keep("c");

        assertThat(files()).containsExactly("b");
    }

    @Test
    void keepsLayersOnlyWhileTheNodeIsAWorker() {
        keep("a");
        worker = false;
        keep("b");
        assertThat(files()).isEmpty();

        worker = true;
        keep("c");
        assertThat(files()).containsExactly("c");
    }

    @Test
    void keepsNothingIfItCannotListen() {
        portTaken = true;
        keep("a");

        assertThat(files()).isEmpty();
    }

    @Test
    void removesWhatAnEarlierProcessLeft() {
        keep("a");
        newCache();

        assertThat(files()).isEmpty();
    }
}
