package dev.muster.cli.build;

import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.share.ImageTool;
import dev.muster.dockerfile.BuildahText;
import dev.muster.dockerfile.BuildahVersion;
import dev.muster.dockerfile.Dockerfile;
import dev.muster.dockerfile.IgnoreFile;
import dev.muster.stack.convert.ImageBuild;
import dev.muster.stack.load.BuildContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds with buildah, or with Podman, which contains it. Base images are found as Docker finds them. */
final class Buildah implements Builder {

    private static final String ID = "[0-9a-f]{64}";

    /** The repository of the copies of the node's images. Their tags are their ids on the node. */
    private static final String IMPORTED = "localhost/muster-base:";

    private final String name;
    private final String program;
    private final Workspace workspace;
    private final Console console;
    private final NodeImages node;

    /** The ids of the images that this command has built, by platform and name. */
    private final Map<String, String> built = new HashMap<>();

    Buildah(ImageTool tool, Workspace workspace, NodeImages node) {
        this.name = tool.name();
        this.program = tool.path().toString();
        this.console = tool.console();
        this.workspace = workspace;
        this.node = node;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public BuiltImage.Variant build(ImageBuild build, String platform, List<ImageReference> names) throws IOException {
        Path idFile = workspace.file("id");
        // The OCI format has no HEALTHCHECK.
        var line = new ArrayList<>(List.of(
                program,
                "build",
                "--layers",
                "--force-rm",
                "--format=docker",
                "--platform=" + platform,
                "--iidfile=" + idFile));
        // After FROM scratch, the cache would otherwise answer with the image of another platform.
        line.add("--label=muster.platform=" + platform);
        if (node.isLocal()
                && console.variable("BUILDAH_RUNTIME").isEmpty()
                && !node.self().getOciRuntime().isEmpty()) {
            // crun 1.8 sets no HOME for a user that has only a number.
            boolean runc = node.self().getOciRuntime().equals("crun")
                    && ImageTool.find(console, "runc").isPresent();
            line.add("--runtime=" + (runc ? "runc" : node.self().getOciRuntime()));
        }
        // Where buildah itself runs in a container, it may lack these capabilities.
        if (!console.variable("BUILDAH_ISOLATION").equals("chroot")) {
            line.add(Dockerfile.CAPABILITIES_OPTION);
        }
        names.forEach(each -> line.add("--tag=" + each));
        build.options().forEach(option -> add(option, line));
        addDockerfile(build, platform, line);
        Map<String, String> variables = Builder.passSecrets(build, line);
        addContext(build, line);
        workspace.show(line, variables);
        String id = Files.readString(idFile).strip();
        names.forEach(each -> built.put(platform + " " + each, id.replace("sha256:", "")));
        Path archive = workspace.file("image.tar");
        if (name.equals("podman")) {
            // Unlike push, this also works where Podman runs in a virtual machine.
            workspace.output(program, "save", "--quiet", "--output=" + archive, id);
        } else {
            workspace.output(program, "push", "--quiet", id, "docker-archive:" + archive);
        }
        return new BuiltImage.Variant(id, archive);
    }

    private void add(ImageBuild.Option option, List<String> line) {
        boolean works = switch (option.name()) {
            case "cache-from", "cache-to" -> option.value().matches("[^=]+/[^:@=]+");
            case "progress" -> List.of("auto", "plain").contains(option.value());
            default -> true;
        };
        if (!works) {
            console.warn("WARNING: " + option.word() + " has no effect: " + name
                    + (option.name().equals("progress")
                            ? " prints plain progress"
                            : " uses its local cache, or a REGISTRY/REPOSITORY without a tag"));
        } else if (!List.of("pull", "progress").contains(option.name())
                && !option.word().equals("--network=default")) {
            line.add(option.word());
        }
    }

    /** Adds a copy of the Dockerfile in which the base images have ids or full names. */
    private void addDockerfile(ImageBuild build, String platform, List<String> line) throws IOException {
        boolean pull = !build.values("pull").isEmpty();
        Map<String, String> bases = new HashMap<>();
        addContexts(build, platform, bases, line);
        Optional<Dockerfile> file = Dockerfiles.read(build, platform);
        if (file.isPresent()) {
            for (String image : file.get().images()) {
                Optional<ImageReference> reference = ImageReference.find(image);
                if (reference.isPresent()
                        && build.values("build-context").stream().noneMatch(other -> other.startsWith(image + "="))) {
                    // An id stands for one platform, whichever FROM asks for.
                    boolean foreign = file.get().platforms(image).stream()
                            .map(BuildFlags::platform)
                            .anyMatch(other -> !other.equals(platform));
                    bases.put(image, foreign ? reference.get().toString() : base(reference.get(), platform, pull));
                }
            }
            addText(file.get(), bases, line);
            if (file.get().mountsFiles() && build.values("no-cache").isEmpty()) {
                console.warn("WARNING: " + Dockerfile.NO_CACHE);
                line.add("--no-cache");
            }
        } else if (!build.dockerfile().isEmpty()) {
            line.add("--file=" + build.dockerfile());
        }
        List<String> remote = bases.values().stream()
                .filter(base -> !base.matches(ID) && !base.startsWith(IMPORTED))
                .toList();
        if (pull && remote.size() == bases.size()) {
            line.add("--pull-always");
        } else if (pull) {
            // That option would fail for the local ones.
            for (String base : remote) {
                workspace.output(
                        program,
                        "pull",
                        name.equals("podman") ? "--quiet" : "--policy=always",
                        "--platform=" + platform,
                        base);
            }
        }
    }

    private void addText(Dockerfile file, Map<String, String> bases, List<String> line) throws IOException {
        // Elsewhere, Podman builds in a virtual machine, which gets only the main context.
        var text = new BuildahText(
                file, bases, Map.of(), System.getProperty("os.name").equals("Linux"));
        line.add("--file=" + workspace.write("Dockerfile", text.text()));
        if (text.needsEmptyContext()) {
            line.add("--build-context=" + BuildahText.EMPTY_CONTEXT + "="
                    + Files.createDirectory(workspace.file("empty")));
        }
        var version = BuildahVersion.parse(workspace.output(program, "--version"));
        Stream.concat(text.warning(version).stream(), version.lack(file).stream())
                .forEach(warning -> console.warn("WARNING: " + warning));
    }

    /**
     * Replaces the additional contexts that buildah would read otherwise than Docker: images, which join the bases, and
     * directories with an ignore file. Of two contexts with one name, the later counts.
     */
    private void addContexts(ImageBuild build, String platform, Map<String, String> bases, List<String> line)
            throws IOException {
        for (var context : build.imageContexts().entrySet()) {
            String base =
                    base(context.getValue(), platform, !build.values("pull").isEmpty());
            bases.put(ImageBuild.IMAGE_CONTEXT + context.getKey(), base);
            line.add("--build-context=" + context.getKey() + "=" + ImageBuild.IMAGE_CONTEXT + base);
        }
        for (String context : build.values("build-context")) {
            int source = context.indexOf('=') + 1;
            Path directory = console.directory().resolve(context.substring(source));
            if (Files.isRegularFile(directory.resolve(".dockerignore"))) {
                Path copy = copyIncluded(directory, Dockerfiles.patterns(directory.resolve(".dockerignore")));
                line.add("--build-context=" + context.substring(0, source) + copy);
            }
        }
    }

    private void addContext(ImageBuild build, List<String> line) throws IOException {
        String context = build.context();
        Optional<IgnoreFile> ignored = BuildContexts.isUrl(context) ? Optional.empty() : Dockerfiles.ignored(build);
        if (ignored.isPresent()) {
            Optional<String> patterns = ignored.get().forBuildah();
            line.add("--ignorefile=" + workspace.write("ignore", patterns.orElse("")));
            if (patterns.isEmpty()) {
                context = copyIncluded(Path.of(context), ignored.get()).toString();
            }
        }
        line.add(context);
    }

    private Path copyIncluded(Path context, IgnoreFile ignored) throws IOException {
        Path copy = workspace.file("context");
        copyIncluded(context, copy, "", ignored);
        return copy;
    }

    /** @param prefix the directory's path in its context, with a slash at its end */
    private void copyIncluded(Path from, Path to, String prefix, IgnoreFile ignored) throws IOException {
        boolean included = prefix.isEmpty() || !ignored.excludes(prefix);
        // TMPDIR may be in the context.
        if (from.endsWith(workspace.name()) || (!included && !Files.isReadable(from))) {
            return;
        }
        Files.createDirectory(to);
        try (var entries = Files.newDirectoryStream(from)) {
            for (Path entry : entries) {
                Path name = from.relativize(entry);
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    copyIncluded(entry, to.resolve(name), prefix + name + "/", ignored);
                } else if (!ignored.excludes(prefix + name)) {
                    Files.copy(entry, to.resolve(name), LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        // An excluded directory stays only for the exceptions in it.
        if (included || !to.toFile().delete()) {
            Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
        }
    }

    /** On a host, the daemon supplies the image: it has the loaded and shared ones, and knows the mirrors. */
    private String base(ImageReference image, String platform, boolean pull) throws IOException {
        String own = built.get(platform + " " + image);
        if (own != null) {
            return own;
        }
        boolean ofNode = node.isLocal() && platform.equals(node.platform());
        Optional<String> id = ofNode && !pull ? node.id(image.familiar()) : Optional.empty();
        if (id.isEmpty() && !pull && has("localhost/" + image.familiar())) {
            return "localhost/" + image.familiar();
        }
        if (id.isEmpty() && ofNode) {
            node.pull(image);
            id = node.id(image.familiar());
        }
        return id.isPresent() ? imported(id.get()) : image.toString();
    }

    private boolean has(String image) throws IOException {
        return workspace.attempt(program, "inspect", "--type=image", image).status() == 0;
    }

    private String imported(String id) throws IOException {
        String copy = IMPORTED + id.replace("sha256:", "");
        if (has(copy)) {
            return copy;
        }
        Path archive = workspace.file("base.tar");
        node.save(id, archive);
        String output = workspace.output(program, "pull", "--quiet", "docker-archive:" + archive);
        Files.delete(archive);
        String pulled = output.lines()
                .filter(line -> line.matches(ID))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(name + " pull did not print an image ID: " + output));
        workspace.output(program, "tag", pulled, copy);
        return copy;
    }

    @Override
    public String push(BuiltImage image, ImageReference target) throws IOException {
        Path digest = workspace.file("digest");
        List<String> ids = image.variants().values().stream()
                .map(variant -> variant.id().replace("sha256:", ""))
                .toList();
        if (ids.size() == 1) {
            workspace.show(
                    List.of(program, "push", "--digestfile=" + digest, ids.getFirst(), "docker://" + target), Map.of());
        } else {
            String list = "localhost/" + workspace.name();
            workspace.output(program, "manifest", "create", list);
            try {
                for (String id : ids) {
                    workspace.output(program, "manifest", "add", list, "containers-storage:" + id);
                }
                workspace.show(
                        List.of(
                                program,
                                "manifest",
                                "push",
                                "--all",
                                "--format=v2s2",
                                "--digestfile=" + digest,
                                list,
                                "docker://" + target),
                        Map.of());
            } finally {
                workspace.output(program, "manifest", "rm", list);
            }
        }
        return Files.readString(digest).strip();
    }
}
