package dev.muster.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.muster.api.Digests;
import dev.muster.dockerfile.BuildahText;
import dev.muster.dockerfile.BuildahVersion;
import dev.muster.dockerfile.Dockerfile;
import dev.muster.oci.ArchiveReader;
import dev.muster.tar.TarFile;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.archive.ArchiveSource;
import dev.muster.worker.image.format.ImageDocuments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Parsers of what images are made from: Dockerfiles and archives of images. */
final class ImageSubjects {
    private static final String CONFIG = """
            |{"os":"linux","architecture":"amd64","rootfs":{"type":"layers","diff_ids":["sha256:#0"]}}
            """;

    private ImageSubjects() {}

    static List<Subject> all() {
        return List.of(
                Subject.of("dockerfile", ImageSubjects::dockerfile, """
                    # escape=\\
                    ARG BASE=busybox:1.36
                    FROM --platform=$BUILDPLATFORM ${BASE:-a} AS first
                    RUN --mount=type=bind,from=b:1,target=/b echo \\
                      one
                    FROM first
                    COPY --from=c:2 /a /b
                    RUN <<END
                    FROM not-an-image
                    END
                    """),
                Subject.of(
                                "image-archive",
                                ImageSubjects::archive,
                                "|layer\n" + CONFIG + """
                    manifest.json|[{"Config":"blobs/sha256/#1","RepoTags":["a:1"],"Layers":["blobs/sha256/#0"]}]
                    """,
                                "|layer\n" + CONFIG + """
                    |{"schemaVersion":2,"config":{"mediaType":"application/vnd.oci.image.config.v1+json","digest":"sha256:#1","size":%1},"layers":[{"digest":"sha256:#0","size":%0}]}
                    index.json|{"manifests":[{"mediaType":"application/vnd.oci.image.manifest.v1+json","digest":"sha256:#2","size":%2,\
                    "annotations":{"io.containerd.image.name":"docker.io/library/a:1"}}]}
                    """)
                        .allocating(8 << 20, 20_000));
    }

    /** Any text is a Dockerfile to this parser. It counts as accepted if its three images are found. */
    private static boolean dockerfile(String text) {
        var file = new Dockerfile(text, Map.of("BASE", "d"), "");
        var images = file.images();
        var others = images.stream().distinct().collect(Collectors.toMap(image -> image, _ -> "other"));
        var _ = new BuildahText(file, others, Map.of(), true);
        var _ = new BuildahVersion(28).lack(file);
        images.forEach(file::platforms);
        return file.mountsFiles() && images.size() == 3;
    }

    /**
     * A file on each line: its name, a bar, its content. One without a name is stored under its digest. {@code #N} stands
     * for the digest of line N, and {@code %N} for its size.
     */
    private static boolean archive(String text) {
        var bytes = new ByteArrayOutputStream();
        var earlier = new ArrayList<String>();
        for (var line : text.lines().limit(10).toList()) {
            var content = line.substring(line.indexOf('|') + 1);
            for (int i = 0; i < earlier.size(); i++) {
                content = content.replace("#" + i, digest(earlier.get(i)))
                        .replace("%" + i, String.valueOf(earlier.get(i).length()));
            }
            var name = line.indexOf('|') > 0 ? line.substring(0, line.indexOf('|')) : "blobs/sha256/" + digest(content);
            ContainerSubjects.entry(bytes, new String[] {name, "0", "", "644", "0", "1"}, content);
            earlier.add(content);
        }
        bytes.writeBytes(new byte[1024]);
        try (var channel = FileChannel.open(
                Files.createTempFile("muster-fuzz", ".tar"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            var _ = channel.write(ByteBuffer.wrap(bytes.toByteArray()), 0);
            var files = TarFile.open(channel, 100);
            // Finding the images does not use the store.
            return !new ArchiveSource(files, null).images().isEmpty()
                    && !new ArchiveReader("", files, ImageDocuments::values)
                            .images()
                            .isEmpty();
        } catch (IOException | ImageFailure _) {
            return false;
        }
    }

    private static String digest(String content) {
        return Digests.of(content.getBytes(ISO_8859_1), "sha256").substring("sha256:".length());
    }
}
