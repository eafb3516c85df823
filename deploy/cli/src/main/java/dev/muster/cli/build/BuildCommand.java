package dev.muster.cli.build;

import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.stack.convert.ImageBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code muster build}. As with Docker, standard output has only the id of a quiet build. */
public final class BuildCommand {

    /** The codes with which a cluster refuses a name for good, as opposed to failing just now. */
    private static final Set<String> REFUSALS = Set.of("failed_precondition", "invalid_argument", "permission_denied");

    private final Invocation invocation;
    private final BuildSession session;
    private final NodeImages node;

    private BuildCommand(Invocation invocation, BuildSession session) {
        this.invocation = invocation;
        this.session = session;
        this.node = session.node();
    }

    public static Command command() {
        return Command.of(
                "build",
                "[OPTIONS] PATH|URL|-",
                "Build an image with buildx, Podman or buildah, and share it with the cluster",
                BuildFlags::flags,
                BuildCommand::run);
    }

    private static void run(Invocation invocation) {
        List<ImageReference> names =
                invocation.list("tag").stream().map(BuildFlags::name).distinct().toList();
        if (names.isEmpty() && invocation.is("push")) {
            throw new CommandFailure("--push needs a name: add --tag");
        }
        Console console = invocation.console();
        try (var workspace = new Workspace(console, BuildFlags.isQuiet(invocation))) {
            ImageBuild build = BuildFlags.build(invocation, workspace);
            String id = new BuildCommand(invocation, new BuildSession(invocation, console.err(), workspace))
                    .build(build, names);
            if (!invocation.text("iidfile").isEmpty()) {
                Files.writeString(console.directory().resolve(invocation.text("iidfile")), id);
            }
            if (BuildFlags.isQuiet(invocation)) {
                console.print(id);
            } else {
                console.warn("Built " + id);
            }
        } catch (IOException failure) {
            throw new CommandFailure("cannot build: " + failure);
        }
    }

    /** Returns the image's id on the node or, if the node does not get it, its digest. */
    private String build(ImageBuild build, List<ImageReference> names) throws IOException {
        List<String> given = invocation.list("platform").stream()
                .flatMap(list -> Stream.of(list.split(",")))
                .map(BuildFlags::platform)
                .distinct()
                .toList();
        List<String> platforms = given.isEmpty() ? List.of(node.platform()) : given;
        Optional<String> own = platforms.stream()
                .filter(platform -> (platform + "/").startsWith(node.platform() + "/"))
                .findFirst();
        boolean push = invocation.is("push");
        Map<ImageReference, String> loaded = new LinkedHashMap<>();
        if (!push || invocation.is("load")) {
            names.forEach(name -> whyNotShared(name).ifPresent(reason -> loaded.put(name, reason)));
        }
        boolean loads = names.isEmpty() || !loaded.isEmpty();
        if (loads && (own.isEmpty() || (platforms.size() > 1 && !push))) {
            throw new CommandFailure(
                    "this node can only load images for " + node.platform() + ", and the image is not shared: "
                            + loaded.values().stream().findFirst().orElse("it has no --tag")
                            + ". Use --push, or remove --platform");
        }
        BuiltImage image = session.build(build, platforms, names);
        String id = "";
        for (ImageReference name : names) {
            if (push) {
                id = session.push(image, name);
            } else if (!loaded.containsKey(name)) {
                id = session.share(image, name);
                id = own.isPresent() ? pulled(name).orElse(id) : id;
            }
        }
        if (loads) {
            id = node.load(
                    Objects.requireNonNull(image.variants().get(own.orElseThrow()))
                            .archive(),
                    List.copyOf(loaded.keySet()),
                    name -> BuildSession.isOfRegistry(name) && !invocation.is("load"));
            loaded.forEach(this::reportLoaded);
        }
        return id;
    }

    private Optional<String> whyNotShared(ImageReference name) {
        if (invocation.is("load")) {
            return Optional.of("--load was given");
        }
        if (!node.self().getControlAvailable()) {
            return Optional.of("this node is not a manager");
        }
        if (session.wouldHideRegistry(name)) {
            return Optional.of(
                    "it has a registry's name, so deploys use the registry's image. Push it, or run `muster image share "
                            + name.familiar() + "`");
        }
        try {
            session.checkShare(name);
            return Optional.empty();
        } catch (DaemonFailure failure) {
            if (!REFUSALS.contains(failure.code())) {
                throw failure;
            }
            return Optional.of(failure.daemonMessage());
        }
    }

    /** Gives the node the shared image, for {@code run}, {@code tag} and {@code push}. Returns its id there. */
    private Optional<String> pulled(ImageReference name) {
        node.pull(name);
        return node.id(name.familiar());
    }

    private void reportLoaded(ImageReference name, String reason) {
        session.say("Loaded " + name.familiar() + " on this node only: " + reason);
        if (session.isShared(name)) {
            invocation.warn("WARNING: an older " + name.familiar()
                    + " is shared, and deploys use that one. To replace it, run `muster image share "
                    + name.familiar()
                    + "`");
        }
    }
}
