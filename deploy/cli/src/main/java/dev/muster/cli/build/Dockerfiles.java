package dev.muster.cli.build;

import dev.muster.api.image.Architectures;
import dev.muster.cli.command.CommandFailure;
import dev.muster.dockerfile.Dockerfile;
import dev.muster.dockerfile.IgnoreFile;
import dev.muster.stack.convert.ImageBuild;
import dev.muster.stack.load.BuildContexts;
import dev.muster.stack.load.LoadContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and reads the Dockerfile of a build. */
final class Dockerfiles {

    private static final int MAX_BYTES = 1 << 20;

    private Dockerfiles() {}

    /** For a context that is a directory. */
    static Path path(ImageBuild build) {
        if (!build.dockerfile().isEmpty()) {
            return Path.of(build.dockerfile());
        }
        return Stream.of("Dockerfile", "dockerfile", "Containerfile")
                .map(name -> Path.of(build.context(), name))
                .filter(Files::exists)
                .findFirst()
                .orElse(Path.of(build.context(), "Dockerfile"));
    }

    /** Empty if it is behind a URL, where only the builder reads it. */
    static Optional<Dockerfile> read(ImageBuild build, String platform) {
        boolean remote = BuildContexts.isUrl(build.context());
        if (remote && build.inline().isEmpty()) {
            return Optional.empty();
        }
        if (!remote && !Files.isDirectory(Path.of(build.context()))) {
            throw new CommandFailure("the build context " + build.context() + " is not a directory");
        }
        String[] parts = (platform + "/").split("/", -1);
        var arguments = new HashMap<>(Map.of(
                "TARGETPLATFORM", platform, "TARGETOS", parts[0], "TARGETARCH", parts[1], "TARGETVARIANT", parts[2]));
        arguments.put("BUILDPLATFORM", "linux/" + Architectures.ofThisMachine());
        arguments.put("BUILDARCH", Architectures.ofThisMachine());
        arguments.put("BUILDOS", "linux");
        build.values("build-arg").stream()
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> arguments.put(pair[0], pair[1]));
        String text = build.inline().isEmpty() ? text(path(build)) : build.inline();
        return Optional.of(new Dockerfile(text, arguments, String.join("", build.values("target"))));
    }

    /** The patterns of the files that stay out of the context; empty if there are none. */
    static Optional<IgnoreFile> ignored(ImageBuild build) {
        return Stream.of(
                        Path.of(path(build) + ".dockerignore"),
                        Path.of(build.context(), ".containerignore"),
                        Path.of(build.context(), ".dockerignore"))
                .skip(build.inline().isEmpty() ? 0 : 1)
                .filter(Files::exists)
                .findFirst()
                .map(Dockerfiles::patterns);
    }

    static IgnoreFile patterns(Path file) {
        try {
            return new IgnoreFile(file.toFile().length() == 0 ? "" : text(file));
        } catch (IllegalArgumentException failure) {
            throw new CommandFailure(file + ": " + failure.getMessage());
        }
    }

    private static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return text(file.toString(), in);
        } catch (IOException failure) {
            throw new CommandFailure(LoadContext.reason(file.toString(), failure));
        }
    }

    static String text(String name, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length == 0 || bytes.length > MAX_BYTES) {
            throw new CommandFailure(name + " is " + (bytes.length == 0 ? "empty" : "larger than 1 MB"));
        }
        try {
            return Dockerfile.decode(name, bytes);
        } catch (IllegalArgumentException failure) {
            throw new CommandFailure(String.valueOf(failure.getMessage()));
        }
    }
}
