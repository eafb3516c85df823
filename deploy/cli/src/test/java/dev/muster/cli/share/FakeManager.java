package dev.muster.cli.share;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.api.FindLayersResponse;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.ShareImageResponse;
import dev.muster.api.SharedImage;
import dev.muster.api.UploadLayerRequest;
import dev.muster.api.UploadLayerResponse;
import dev.muster.api.call.ImageCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Muster;
import dev.muster.cli.Run;
import dev.muster.cli.console.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;

/** Answers the calls of a share, and checks the digests of layers as a manager does. */
final class FakeManager implements AutoCloseable {

    final FakeDaemon daemon = FakeDaemon.start();
    final Map<String, Blob> layers = new ConcurrentHashMap<>();
    final List<ShareImageRequest> shared = new CopyOnWriteArrayList<>();

    /** The uploads whose answers are lost. */
    volatile Predicate<UploadLayerRequest> unanswered = _ -> false;

    private final Map<String, ByteString> received = new ConcurrentHashMap<>();

    FakeManager() {
        daemon.answer(
                ImageCalls.findLayers(),
                request -> FindLayersResponse.newBuilder()
                        .addAllLayers(request.getDiffIdsList().stream()
                                .filter(layers::containsKey)
                                .map(layers::get)
                                .toList())
                        .build());
        daemon.raw(ImageCalls.uploadLayer(), request -> upload(request.read(UploadLayerRequest.parser())));
        daemon.answer(ImageCalls.shareImage(), request -> {
            shared.add(request);
            return ShareImageResponse.newBuilder()
                    .setManagers(3)
                    .setImage(SharedImage.newBuilder().setId("sha256:1").addAllHolders(List.of("a", "b", "c")))
                    .build();
        });
    }

    private byte[] upload(UploadLayerRequest request) {
        Blob layer = request.getLayer();
        ByteString bytes = received.getOrDefault(layer.getDigest(), ByteString.EMPTY);
        if (request.getOffset() == bytes.size()) {
            bytes = bytes.concat(request.getData());
            received.put(layer.getDigest(), bytes);
        }
        if (bytes.size() == layer.getSize()) {
            if (!matches(layer, bytes)) {
                return FakeDaemon.refusal(400, "invalid_argument", "the layer is damaged");
            }
            layers.put(layer.getDiffId(), layer);
        }
        var response = UploadLayerResponse.newBuilder().setOffset(bytes.size()).build();
        return unanswered.test(request) ? new byte[0] : FakeDaemon.ok(response);
    }

    private static boolean matches(Blob layer, ByteString bytes) {
        try (var plain =
                layer.getMediaType().endsWith("+gzip") ? new GZIPInputStream(bytes.newInput()) : bytes.newInput()) {
            return Digests.of(bytes.newInput()).equals(layer.getDigest())
                    && Digests.of(plain).equals(layer.getDiffId());
        } catch (IOException _) {
            return false;
        }
    }

    long receivedBytes() {
        return daemon.requests().stream()
                .mapToLong(request -> request.body().size())
                .sum();
    }

    /** The directory is also PATH and TMPDIR. Each look at the clock takes ten seconds, so no pause is real. */
    Run run(Path directory, String line, byte[] input) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var nanos = new AtomicLong();
        String here = directory.toString();
        var console = new Console(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new ByteArrayInputStream(input),
                Console.Terminal.NONE,
                Map.of("MUSTER_HOST", daemon.host(), "HOME", here, "PATH", here, "TMPDIR", here),
                directory,
                () -> Run.NOW,
                () -> nanos.addAndGet(10_000_000_000L));
        int status = Muster.run(List.of(line.split(" ")), console);
        return new Run(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        daemon.close();
    }
}
