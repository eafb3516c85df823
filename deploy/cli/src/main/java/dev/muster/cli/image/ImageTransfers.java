package dev.muster.cli.image;

import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.auth.RegistryCredentials;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.progress.TransferProgress;
import dev.muster.cli.share.Sharing;
import dev.muster.cli.transport.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Commands that transfer images: {@code muster pull}, {@code push}, {@code save}, {@code load} and {@code import}. */
public final class ImageTransfers {

    private static final String ARCHIVE = "application/x-tar";
    private static final String STANDARD_INPUT = "-";

    private ImageTransfers() {}

    static Command pull() {
        return Command.of(
                "pull",
                "[OPTIONS] NAME[:TAG|@DIGEST]",
                "Pull an image from its registry, and keep it",
                () -> new Flags()
                        .bool("all-tags", 'a', "All tags of the repository")
                        .text("platform", "Platform of the image: must run on this node")
                        .quiet("Show the name only"),
                ImageTransfers::pull);
    }

    private static void pull(Invocation invocation) {
        String name = invocation.first();
        ImageReference ref = Sharing.reference(name);
        boolean all = invocation.is("all-tags");
        if (all && hasTag(name)) {
            throw new CommandFailure("tag can't be used with --all-tags/-a");
        }
        boolean quiet = invocation.is("quiet");
        if (!all && !hasTag(name) && !quiet) {
            invocation.print("Using default tag: latest");
        }
        Route route = ImageCommands.IMAGES
                .part("create")
                .with("fromImage", all ? ref.name() : ref.toString())
                .with("platform", invocation.text("platform"));
        follow(invocation, route, ref, quiet);
        invocation.print(all ? ref.name() : ref.toString());
    }

    /** Pulls without printing on standard output, for commands whose standard output belongs to a container. */
    public static void pullQuietly(Invocation invocation, String name) {
        ImageReference ref = Sharing.reference(name);
        follow(invocation, ImageCommands.IMAGES.part("create").with("fromImage", ref.toString()), ref, true);
    }

    /** Whether the name has a tag or a digest. */
    private static boolean hasTag(String name) {
        return name.indexOf('@') >= 0 || name.lastIndexOf(':') > name.lastIndexOf('/');
    }

    /** Runs a transfer with the user's credentials for the registry, and shows its progress. */
    private static void follow(Invocation invocation, Route route, ImageReference ref, boolean quiet) {
        String auth = RegistryCredentials.load(invocation.console()).header(ref.registry());
        var progress = new TransferProgress(invocation.console(), quiet);
        invocation.streams().post(route.toString(), auth, progress::show);
    }

    static Command push() {
        return Command.of(
                "push",
                "[OPTIONS] NAME[:TAG]",
                "Push an image to its registry",
                () -> new Flags()
                        .bool("all-tags", 'a', "All tags of the repository")
                        .quiet("Show the name only"),
                ImageTransfers::push);
    }

    private static void push(Invocation invocation) {
        String name = invocation.first();
        ImageReference ref = Sharing.reference(name);
        boolean all = invocation.is("all-tags");
        if (all && hasTag(name)) {
            throw new CommandFailure("tag can't be used with --all-tags/-a");
        }
        if (ref.digest().isPresent()) {
            throw new CommandFailure("cannot push a digest reference");
        }
        if (!all && !hasTag(name) && !invocation.is("quiet")) {
            invocation.print("Using default tag: latest");
        }
        Route route = ImageCommands.IMAGES
                .name(ref.name())
                .part("push")
                .with("tag", all ? "" : ref.tag().orElse("latest"));
        follow(invocation, route, ref, invocation.is("quiet"));
        if (invocation.is("quiet")) {
            invocation.print(all ? ref.name() : ref.toString());
        }
    }

    static Command save() {
        return Command.of(
                "save",
                "[OPTIONS] IMAGE [IMAGE...]",
                "Save images to a tar archive",
                () -> new Flags()
                        .text("output", 'o', "File to write, instead of standard output")
                        .text("platform", "Fail unless the node has the images for this platform"),
                ImageTransfers::save);
    }

    private static void save(Invocation invocation) {
        String file = invocation.text("output");
        if (file.isEmpty() && invocation.console().terminal().out()) {
            throw new CommandFailure("cowardly refusing to save to a terminal. Use the -o flag or redirect");
        }
        Route route = ImageCommands.IMAGES.part("get").with("platform", platformJson(invocation));
        for (String name : invocation.operands()) {
            route = route.with("names", name);
        }
        if (file.isEmpty()) {
            OutputStream out = invocation.console().out();
            invocation.streams().get(route.toString(), body -> copy(body, out));
            return;
        }
        Path target = invocation.console().directory().resolve(file);
        Path beside = target.resolveSibling(target.getFileName() + ".new");
        try {
            try (OutputStream out = Files.newOutputStream(beside)) {
                invocation.streams().get(route.toString(), body -> copy(body, out));
            }
            Files.move(beside, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException failure) {
            throw new CommandFailure("cannot write " + target + ": " + failure);
        } finally {
            delete(beside);
        }
    }

    /** {@code --platform} as the routes of archives take it; empty if it is not given. */
    private static String platformJson(Invocation invocation) {
        String text = invocation.text("platform");
        if (text.isEmpty()) {
            return "";
        }
        var platform = Architectures.parse(text);
        String[] words = platform.getArchitecture().split("/", 2);
        return Json.compact(new TreeMap<>(Map.of(
                "os", platform.getOs(), "architecture", words[0], "variant", words.length == 2 ? words[1] : "")));
    }

    private static void copy(InputStream body, OutputStream out) throws IOException {
        byte[] buffer = new byte[1 << 16];
        for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
            try {
                out.write(buffer, 0, count);
            } catch (IOException failure) {
                throw new CommandFailure("cannot write the archive: " + failure.getMessage());
            }
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            throw new CommandFailure("cannot delete " + file + ": " + failure);
        }
    }

    static Command load() {
        return Command.of(
                "load",
                "[OPTIONS]",
                "Load images from a tar archive",
                () -> new Flags()
                        .text("input", 'i', "File to read, instead of standard input")
                        .text("platform", "Platform of the images: must run on this node")
                        .quiet("Do not show progress"),
                invocation -> {
                    String file = invocation.text("input");
                    if (file.isEmpty() && invocation.console().terminal().in()) {
                        throw new CommandFailure("requested load from stdin, but stdin is empty");
                    }
                    Route route = ImageCommands.IMAGES
                            .part("load")
                            .with("quiet", invocation.is("quiet"))
                            .with("platform", platformJson(invocation));
                    send(invocation, route, file.isEmpty() ? STANDARD_INPUT : file);
                });
    }

    private static void send(Invocation invocation, Route route, String file) {
        var progress = new TransferProgress(invocation.console(), false);
        if (file.equals(STANDARD_INPUT)) {
            invocation
                    .streams()
                    .post(route.toString(), ARCHIVE, invocation.console().in(), progress::show);
            return;
        }
        Path path = invocation.console().directory().resolve(file);
        try (InputStream in = Files.newInputStream(path)) {
            invocation.streams().post(route.toString(), ARCHIVE, in, progress::show);
        } catch (IOException failure) {
            throw new CommandFailure("cannot read " + path + ": " + failure);
        }
    }

    static Command importFiles() {
        return Command.of(
                "import",
                "[OPTIONS] FILE|- [NAME[:TAG]]",
                "Create an image from the files in a tar archive",
                () -> new Flags()
                        .list("change", 'c', "Dockerfile instruction to apply, such as CMD")
                        .text("message", 'm', "Comment in the image's history")
                        .text("platform", "Platform of the image: must run on this node"),
                ImageTransfers::importFiles);
    }

    private static void importFiles(Invocation invocation) {
        List<String> words = invocation.operands();
        String name = words.size() == 2 ? Sharing.reference(words.getLast()).toString() : "";
        Route route = ImageCommands.IMAGES
                .part("create")
                .with("fromSrc", "-")
                .with("repo", name)
                .with("message", invocation.text("message"))
                .with("platform", invocation.text("platform"));
        for (String change : invocation.list("change")) {
            route = route.with("changes", change);
        }
        send(invocation, route, words.getFirst());
    }
}
