package dev.muster.manager.image.shared;

import com.google.protobuf.ByteString;
import dev.muster.api.Blob;
import dev.muster.api.Digests;
import dev.muster.api.FindLayersRequest;
import dev.muster.api.ShareImageRequest;
import dev.muster.api.UploadLayerRequest;
import dev.muster.manager.control.image.ImageShares;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** A layer with its bytes, and what a client sends of it. */
public record TestLayer(Blob blob, ByteString bytes) {
    static final int PART = 100_000;

    /** Of three parts. */
    public static TestLayer random(int seed) {
        return gzip(noise(seed, 280_000));
    }

    static byte[] noise(int seed, int size) {
        var bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static TestLayer gzip(byte[] tar) {
        var packed = ByteString.newOutput();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(tar);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return of(packed.toByteString(), Digests.of(tar, "sha256"));
    }

    static TestLayer plain(byte[] tar) {
        return of(ByteString.copyFrom(tar), Digests.of(tar, "sha256"));
    }

    static TestLayer of(ByteString bytes, String diffId) {
        return new TestLayer(
                Blob.newBuilder()
                        .setDigest(Digests.of(bytes.toByteArray(), "sha256"))
                        .setSize(bytes.size())
                        .setDiffId(diffId)
                        .build(),
                bytes);
    }

    long send(ImageShares to, long offset) {
        var data = bytes.substring((int) offset, (int) Math.min(bytes.size(), offset + PART));
        return to.upload(UploadLayerRequest.newBuilder()
                        .setLayer(blob)
                        .setOffset(offset)
                        .setData(data)
                        .build())
                .getOffset();
    }

    void upload(ImageShares to) {
        long offset = 0;
        while (offset < blob.getSize()) {
            offset = send(to, offset);
        }
    }

    /** The diff ids of those that need no upload. */
    static List<String> find(ImageShares at, TestLayer... layers) {
        var request = FindLayersRequest.newBuilder().setName("app");
        List.of(layers).forEach(layer -> request.addDiffIds(layer.blob.getDiffId()));
        return at.find(request.build()).getLayersList().stream()
                .map(Blob::getDiffId)
                .toList();
    }

    /** Uploads the missing layers, and returns the request that shares them. */
    public static ShareImageRequest uploaded(ImageShares to, String name, TestLayer... layers) {
        var found = find(to, layers);
        for (var layer : layers) {
            if (!found.contains(layer.blob.getDiffId())) {
                layer.upload(to);
            }
        }
        return ShareImageRequest.newBuilder()
                .setName(name)
                .addVariants(variant("'architecture':'amd64'", layers))
                .build();
    }

    static ShareImageRequest.Variant variant(String fields, TestLayer... layers) {
        var blobs = Stream.of(layers).map(TestLayer::blob).toList();
        var ids = blobs.stream().map(blob -> "'" + blob.getDiffId() + "'").toList();
        var config = "{'os':'linux'," + fields + ",'rootfs':{'type':'layers','diff_ids':" + ids + "}}";
        return ShareImageRequest.Variant.newBuilder()
                .setConfig(ByteString.copyFromUtf8(config.replace('\'', '"')))
                .addAllLayers(blobs)
                .build();
    }
}
