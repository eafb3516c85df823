package dev.muster.cli.share;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Takes an image from the first place that has it: Docker, Podman, buildah's storage, or the daemon's node. */
final class ImageSource {

    private static final String NODE = "node";
    static final List<String> NAMES =
            Stream.concat(ImageTool.NAMES.stream(), Stream.of(NODE)).toList();

    private static final int MAX_ERROR_BYTES = 16 << 10;

    private final Invocation invocation;
    private final Console console;

    ImageSource(Invocation invocation) {
        this.invocation = invocation;
        this.console = invocation.console();
    }

    ImageArchive save(String name) {
        List<String> reasons = new ArrayList<>();
        for (String source : invocation.arguments().find("from").map(List::of).orElse(NAMES)) {
            Optional<ImageArchive> archive = source.equals(NODE)
                    ? fromNode(name, reasons)
                    : ImageTool.find(console, source, reasons::add).flatMap(tool -> fromTool(tool, name, reasons));
            if (archive.isPresent()) {
                return archive.get();
            }
        }
        throw new CommandFailure("cannot find the image " + name + ":\n  " + String.join("\n  ", reasons)
                + "\nBuild or pull it first, or specify an archive with --input");
    }

    private Optional<ImageArchive> fromNode(String name, List<String> reasons) {
        var archive = new AtomicReference<ImageArchive>();
        try {
            invocation.streams().get(Route.to("/images/get").with("names", name).toString(), body -> {
                announce(name, "the node");
                archive.set(ImageArchive.read(console, "the node's archive", body));
            });
        } catch (DaemonFailure failure) {
            if (!failure.isNotFound()) {
                throw failure;
            }
            reasons.add("the node does not have it");
        }
        return Optional.ofNullable(archive.get());
    }

    private Optional<ImageArchive> fromTool(ImageTool tool, String name, List<String> reasons) {
        boolean buildah = tool.name().equals("buildah");
        var found = tool.ask("inspect", "--type", "image", name);
        if (found.status() != 0) {
            reasons.add(tool.name() + ": " + found.err().lines().reduce("no such image", (_, last) -> last));
            return Optional.empty();
        }
        announce(name, tool.name());
        if (!tool.name().equals("docker")
                && tool.ask("manifest", "exists", name).status() == 0) {
            // Neither program can write all platforms to a pipe.
            console.warn("WARNING: " + tool.name() + " saves one platform of " + name
                    + ". To share all platforms, share the file that `" + tool.name() + " manifest push --all " + name
                    + " oci-archive:FILE` writes");
        }
        // Docker's form keeps the health check, and spends no time compressing layers that the cluster has.
        var arguments =
                buildah ? List.of("push", "--quiet", name, "docker-archive:/dev/stdout") : List.of("save", name);
        return Optional.of(output(tool, arguments));
    }

    private ImageArchive output(ImageTool tool, List<String> arguments) {
        String command = "`" + tool.name() + " " + arguments.getFirst() + "`";
        Process process;
        try {
            process = tool.command(arguments).start();
        } catch (IOException failure) {
            throw new CommandFailure("cannot run " + command + ": " + failure.getMessage());
        }
        var errors = new BackgroundWork<>(() -> errors(process));
        ImageArchive archive;
        try {
            archive = new BackgroundWork<>(
                            () -> ImageArchive.read(console, "the output of " + command, process.getInputStream()))
                    .await(invocation.daemon(), () -> {});
        } catch (CommandFailure failure) {
            // The handle leaves the streams open. A program that has failed has said why.
            process.descendants().forEach(ProcessHandle::destroy);
            process.toHandle().destroy();
            throw new CommandFailure(
                    (failure.getMessage() + "\n" + errors.await(invocation.daemon(), () -> {})).strip());
        }
        if (process.onExit().join().exitValue() != 0) {
            archive.close();
            throw new CommandFailure(command + " failed: " + errors.await(invocation.daemon(), () -> {}));
        }
        return archive;
    }

    private static String errors(Process process) {
        try (InputStream in = process.getErrorStream()) {
            String text = new String(in.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8).strip();
            in.transferTo(OutputStream.nullOutputStream());
            return text;
        } catch (IOException failure) {
            return String.valueOf(failure.getMessage());
        }
    }

    private void announce(String name, String source) {
        if (!invocation.is("quiet")) {
            console.print("Reading " + name + " from " + source);
            console.out().flush();
        }
    }
}
