package dev.muster.cli.build;

import dev.muster.api.ListSharedImagesRequest;
import dev.muster.api.UnshareImageRequest;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.console.Console;
import dev.muster.cli.share.ImageTool;
import dev.muster.cli.share.Sharing;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.host.Distribution;
import dev.muster.stack.convert.ImageBuild;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The steps that {@code muster build} and {@code stack deploy --build} have in common. */
final class BuildSession {

    private final Invocation invocation;
    private final NodeImages node;
    private final Builder builder;

    /** The lines about each step go to {@code progress}, unless the command is quiet */
    BuildSession(Invocation command, PrintStream progress, Workspace workspace) {
        Console all = command.console();
        boolean quiet = BuildFlags.isQuiet(command);
        var out = quiet ? new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8) : progress;
        var console = new Console(
                out,
                all.err(),
                all.in(),
                quiet ? Console.Terminal.NONE : all.terminal(),
                all.environment(),
                all.directory(),
                all.clock(),
                all.nanos());
        invocation = new Invocation(
                command.path(), command.command(), command.global(), command.arguments(), console, command.daemon());
        node = new NodeImages(invocation, Queries.self(invocation.daemon()));
        builder = builder(invocation, workspace, node);
    }

    private static Builder builder(Invocation invocation, Workspace workspace, NodeImages node) {
        String chosen = invocation.text("builder").replace("buildx", "docker");
        List<String> reasons = new ArrayList<>();
        for (String name : chosen.isEmpty() ? ImageTool.NAMES : List.of(chosen)) {
            ImageTool tool =
                    ImageTool.find(invocation.console(), name, reasons::add).orElse(null);
            if (tool == null) {
                continue;
            }
            if (!name.equals("docker")) {
                return new Buildah(tool, workspace, node);
            }
            if (tool.ask("buildx", "version").status() == 0) {
                return new Buildx(tool.path().toString(), workspace, tool.console());
            }
            reasons.add("docker has no buildx plugin");
        }
        throw new CommandFailure("this machine has no builder:\n  " + String.join("\n  ", reasons)
                + "\nInstall one, for example: " + Distribution.ofHost().install("buildah"));
    }

    NodeImages node() {
        return node;
    }

    void say(String line) {
        invocation.print(line);
        invocation.console().out().flush();
    }

    BuiltImage build(ImageBuild build, Collection<String> platforms, List<ImageReference> names) throws IOException {
        String title = names.isEmpty()
                ? "an image"
                : names.stream().map(ImageReference::familiar).collect(Collectors.joining(", "));
        SortedMap<String, BuiltImage.Variant> variants = new TreeMap<>();
        for (String platform : new TreeSet<>(platforms)) {
            say("Building " + title + " for " + platform + " with " + builder.name());
            try {
                variants.put(platform, builder.build(build, platform, names));
            } catch (CommandFailure failure) {
                boolean foreign = !platform.startsWith("linux/" + Architectures.ofThisMachine());
                throw new CommandFailure(
                        failure.getMessage() + "\nCannot build " + title + " for " + platform
                                + (foreign
                                        ? ". RUN needs an emulator for this platform, such as qemu-user-static"
                                        : ""),
                        failure.exitCode());
            }
        }
        return new BuiltImage(build, variants);
    }

    /** Throws a {@link DaemonFailure} if the cluster would not share an image of this name. */
    void checkShare(ImageReference name) {
        new Sharing(invocation).checkNewBuild(name.familiar());
    }

    /** Returns the digest that the image has in the cluster. */
    String share(BuiltImage image, ImageReference name) {
        return new Sharing(invocation)
                .share(name.familiar(), image.archives())
                .getImage()
                .getId();
    }

    /** Returns the digest that the image has in the registry. A host's daemon knows the registry's certificates. */
    String push(BuiltImage image, ImageReference name) throws IOException {
        say("Pushing " + name.familiar());
        String digest;
        if (node.isLocal() && image.variants().keySet().equals(Set.of(node.platform()))) {
            node.load(image.archives().getFirst(), List.of(name), _ -> false);
            digest = node.push(name);
        } else {
            digest = builder.push(image, name);
        }
        if (isShared(name)) {
            invocation.call(
                    ImageCalls.unshareImage(),
                    UnshareImageRequest.newBuilder().setName(name.familiar()).build());
            invocation.warn(name.familiar() + " is no longer shared: the name now refers to the registry's image");
        }
        return digest;
    }

    /** Whether the name begins with a registry's host. Podman puts localhost before names that have none. */
    static boolean isOfRegistry(ImageReference name) {
        return !Set.of("docker.io", "localhost").contains(name.registry());
    }

    /** Whether sharing the name would hide later pushes, although no user has chosen that. */
    boolean wouldHideRegistry(ImageReference name) {
        return isOfRegistry(name) && !isShared(name);
    }

    /** False on a worker, which cannot know it. */
    boolean isShared(ImageReference name) {
        return node.self().getControlAvailable()
                && invocation
                        .call(ImageCalls.listSharedImages(), ListSharedImagesRequest.getDefaultInstance())
                        .getEntriesList()
                        .stream()
                        .flatMap(entry -> entry.getNamesList().stream())
                        .anyMatch(shared -> shared.getId().equals(name.toString()));
    }
}
