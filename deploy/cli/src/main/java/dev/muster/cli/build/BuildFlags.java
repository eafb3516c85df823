package dev.muster.cli.build;

import dev.muster.api.Platform;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.share.Sharing;
import dev.muster.stack.convert.ImageBuild;
import dev.muster.stack.load.BuildContexts;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The flags of {@code muster build}, and the build that they describe. */
final class BuildFlags {

    static final List<String> LIMITS =
            List.of("memory", "memory-swap", "cpu-shares", "cpu-period", "cpu-quota", "cpuset-cpus");

    /** Those that builders get as they are, like the limits. */
    private static final List<String> TEXTS = List.of("cgroup-parent", "network", "progress", "shm-size", "target");

    private static final List<String> LISTS =
            List.of("add-host", "build-context", "cache-from", "cache-to", "label", "secret", "ssh", "ulimit");

    /** The beginnings of gzip, bzip2, xz and tar files. */
    private static final Pattern ARCHIVE = Pattern.compile("(?s)\\x1f\\x8b|BZh|\\xfd7zXZ|.{256}\\x00ustar");

    private BuildFlags() {}

    static Flags builder() {
        return new Flags()
                .checked(
                        "builder",
                        "string",
                        "",
                        "Build tool: docker, podman or buildah (default: the first one found)",
                        name -> {
                            if (!List.of("docker", "buildx", "podman", "buildah")
                                    .contains(name)) {
                                throw new SyntaxFailure(
                                        "expected docker, podman or buildah; BUILDX_BUILDER selects a buildx builder");
                            }
                        });
    }

    static Flags flags() {
        return builder()
                .list("add-host", "Entry in /etc/hosts for RUN, as HOST:IP")
                .list("build-arg", "Build argument: NAME=VALUE, or NAME to take it from your shell")
                .list("build-context", "Additional build context, as NAME=PATH")
                .list("cache-from", "Additional cache source")
                .list("cache-to", "Additional cache destination")
                .text("cgroup-parent", "Parent cgroup for RUN")
                .text("cpu-period", "CPU period for RUN (not with buildx)")
                .text("cpu-quota", "CPU quota for RUN (not with buildx)")
                .text("cpu-shares", 'c', "CPU weight for RUN (not with buildx)")
                .text("cpuset-cpus", "CPUs for RUN (not with buildx)")
                .text("file", 'f', "Dockerfile, or - for standard input (default: PATH/Dockerfile)")
                .boolTrue("force-rm", "Remove the containers of failed steps; only true is supported")
                .text("iidfile", "File to write the image ID to")
                .list("label", "Label of the image, as KEY=VALUE")
                .bool("load", "Load the image on this node, instead of sharing it")
                .text("memory", 'm', "Memory limit for RUN (not with buildx)")
                .text("memory-swap", "Limit of memory and swap for RUN (not with buildx)")
                .text("network", "Network for RUN: default, host or none")
                .bool("no-cache", "Do not use the build cache")
                .text("output", 'o', "Output destination")
                .notYet()
                .list("platform", "Platforms, such as linux/amd64,linux/arm64 (default: the node's platform)")
                .text("progress", "Progress output: auto, plain, quiet, or another buildx type")
                .bool("provenance", "Add a provenance attestation; only false is supported")
                .bool("pull", "Always pull newer base images")
                .bool("push", "Push the image to its registry, instead of sharing it")
                .quiet("Show only the image ID")
                .boolTrue("rm", "Remove intermediate containers; only true is supported")
                .bool("sbom", "Add an SBOM attestation; only false is supported")
                .list("secret", "Secret for RUN, as id=ID,src=FILE or id=ID,env=VARIABLE")
                .text("shm-size", "Size of /dev/shm for RUN")
                .list("ssh", "SSH agent or key for RUN: default, or ID=PATH")
                .list("tag", 't', "Name of the image, as NAME[:TAG]")
                .text("target", "Stage to build")
                .list("ulimit", "Resource limit for RUN, as NAME=SOFT[:HARD]")
                .sort();
    }

    static boolean isQuiet(Invocation invocation) {
        return invocation.is("quiet") || invocation.list("progress").contains("quiet");
    }

    /** The usual spelling of a platform: linux/arm64. */
    static String platform(String text) {
        Platform parsed = Architectures.parse(text.strip());
        if (!parsed.getArchitecture().matches("[\\w-]+(/[\\w.]+)?")) {
            throw new CommandFailure("\"" + text + "\" is not a platform such as linux/amd64");
        }
        return parsed.getOs() + "/" + Architectures.canonical(parsed.getArchitecture());
    }

    static ImageReference name(String text) {
        if (text.contains("@")) {
            throw new CommandFailure("the name of a new image cannot have a digest: " + text);
        }
        return Sharing.reference(text);
    }

    /** Reads standard input if it has the Dockerfile or the context. */
    static ImageBuild build(Invocation invocation, Workspace workspace) throws IOException {
        List<ImageBuild.Option> options = options(invocation);
        Path directory = invocation.console().directory();
        var in = new BufferedInputStream(invocation.console().in());
        String context = invocation.first();
        String file = invocation.text("file");
        if (context.equals("-")) {
            directory = Files.createDirectory(workspace.file("context"));
            context = ".";
            in.mark(512);
            boolean archive = ARCHIVE.matcher(new String(in.readNBytes(512), StandardCharsets.ISO_8859_1))
                    .lookingAt();
            in.reset();
            if (archive && !file.equals("-")) {
                Path tar = workspace.file("context.tar");
                Files.copy(in, tar);
                workspace.output("tar", "-xpf", tar.toString(), "-C", directory.toString());
            } else if (file.isEmpty()) {
                file = "-";
            } else {
                throw new CommandFailure(
                        "with - as the context, --file must name a file in an archive on standard input");
            }
        }
        String inline = file.equals("-") ? Dockerfiles.text("the Dockerfile", in) : "";
        file = file.equals("-") ? "" : file;
        if (!BuildContexts.isUrl(context)) {
            context = directory.resolve(context).toString();
            file = file.isEmpty() ? "" : directory.resolve(file).toString();
        }
        return new ImageBuild(context, file, inline, options, Map.of());
    }

    private static List<ImageBuild.Option> options(Invocation invocation) {
        if (invocation.is("provenance") || invocation.is("sbom")) {
            throw new CommandFailure("attestations are not supported: build and push with Docker's own buildx");
        }
        if (!invocation.is("rm") || !invocation.is("force-rm")) {
            throw new CommandFailure("intermediate containers cannot be kept: remove --rm and --force-rm");
        }
        List<ImageBuild.Option> options = new ArrayList<>();
        BiConsumer<String, String> add = (name, value) -> options.add(new ImageBuild.Option(name, value));
        Stream.concat(TEXTS.stream(), LIMITS.stream())
                .filter(flag -> !invocation.text(flag).isEmpty())
                .forEach(flag -> add.accept(flag, invocation.text(flag)));
        options.remove(new ImageBuild.Option("progress", "quiet"));
        LISTS.forEach(flag -> invocation.list(flag).forEach(value -> add.accept(flag, value)));
        Stream.of("no-cache", "pull").filter(invocation::is).forEach(flag -> add.accept(flag, "true"));
        for (String argument : invocation.list("build-arg")) {
            if (argument.contains("=")) {
                add.accept("build-arg", argument);
            } else if (invocation.console().environment().containsKey(argument)) {
                add.accept("build-arg", argument + "=" + invocation.console().variable(argument));
            }
        }
        return options;
    }
}
