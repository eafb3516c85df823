package dev.muster.cli.container;

import static java.util.Objects.requireNonNull;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import dev.muster.host.SizeText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/** {@code cp}: copies files between this machine and a container, in either direction. */
record CopyCommand(Invocation invocation) {
    private static final String ARCHIVE = "application/x-tar";
    private static final String STREAM = "-";

    /** The directory bit of Go's file mode, which a file's status contains. */
    private static final long DIRECTORY = 1L << 31;

    static Command command() {
        return Command.of(
                        "cp",
                        "[OPTIONS] CONTAINER:PATH PATH|-, or [OPTIONS] PATH|- CONTAINER:PATH",
                        "Copy files between this machine and a container",
                        () -> new Flags()
                                .bool("archive", 'a', "Keep the file owners, or use the container's user if it has one")
                                .bool("follow-link", 'L', "Follow a symbolic link in the source path")
                                .bool("quiet", 'q', "Do not report what was copied"),
                        invocation -> new CopyCommand(invocation).run())
                .arguments(2, 2);
    }

    /** A path in a container. */
    private record ContainerPath(String container, String path) {
        /**
         * Parses CONTAINER:PATH; empty for a local path. A local path with a colon must begin with a slash or a dot.
         */
        static Optional<ContainerPath> of(String word) {
            int colon = word.indexOf(':');
            return colon < 1 || word.startsWith("/") || word.startsWith(".")
                    ? Optional.empty()
                    : Optional.of(new ContainerPath(word.substring(0, colon), word.substring(colon + 1)));
        }

        Route archive() {
            return ContainerRoutes.of(container, "archive").with("path", path.isEmpty() ? "/" : path);
        }

        String name() {
            return LocalFiles.lastPart(path);
        }

        ContainerPath parent() {
            int slash = path.lastIndexOf('/');
            return new ContainerPath(container, slash <= 0 ? "/" : path.substring(0, slash));
        }
    }

    private void run() {
        var source = invocation.first();
        var destination = invocation.operands().getLast();
        var from = ContainerPath.of(source);
        var to = ContainerPath.of(destination);
        if (from.isPresent() == to.isPresent()) {
            throw new CommandFailure(
                    from.isPresent()
                            ? "copying between containers is not supported"
                            : "must specify at least one container source");
        }
        try {
            long bytes = from.isPresent() ? read(from.get(), destination) : write(source, to.orElseThrow());
            if (!invocation.is("quiet") && !destination.equals(STREAM) && !source.equals(STREAM)) {
                invocation.warn("Successfully copied " + SizeText.onDisk(bytes) + " to " + destination);
            }
        } catch (IOException failure) {
            throw new CommandFailure(String.valueOf(failure.getMessage()));
        }
    }

    private Optional<JsonValue> status(ContainerPath file) {
        try {
            var status = invocation.streams().head(file.archive().toString(), "x-docker-container-path-stat");
            return Optional.of(Json.read(new String(Base64.getDecoder().decode(status), StandardCharsets.UTF_8)));
        } catch (DaemonFailure failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private static boolean isDirectory(JsonValue status) {
        return (status.number("mode") & DIRECTORY) != 0;
    }

    private ContainerPath followed(ContainerPath file) {
        return status(file)
                .map(status -> status.text("linkTarget"))
                .filter(target -> !target.isEmpty())
                .map(target -> new ContainerPath(file.container(), target))
                .orElse(file);
    }

    private long read(ContainerPath asked, String destination) throws IOException {
        var source = invocation.is("follow-link") ? followed(asked) : asked;
        if (destination.equals(STREAM)) {
            invocation
                    .streams()
                    .get(
                            source.archive().toString(),
                            body -> body.transferTo(invocation.console().out()));
            return 0;
        }
        var local = invocation.console().directory().resolve(destination);
        boolean into = Files.isDirectory(local);
        if (!into && destination.endsWith("/")) {
            throw new CommandFailure("no such directory: " + destination);
        }
        var directory = into ? local : requireNonNull(local.toAbsolutePath().getParent());
        var name = into ? asked.name() : String.valueOf(local.getFileName());
        var files = new LocalFiles();
        invocation
                .streams()
                .get(source.archive().toString(), body -> files.unpack(body, directory, source.name(), name));
        return files.bytes();
    }

    private long write(String source, ContainerPath destination) throws IOException {
        var found = status(followed(destination));
        boolean into = found.filter(CopyCommand::isDirectory).isPresent();
        var directory = into ? destination : destination.parent();
        var path = directory
                .archive()
                .with("noOverwriteDirNonDir", true)
                .with("copyUIDGID", invocation.is("archive"))
                .toString();
        if (source.equals(STREAM)) {
            if (!into) {
                throw new CommandFailure("destination \"" + destination.container() + ":" + destination.path()
                        + "\" must be a directory");
            }
            invocation.streams().put(path, ARCHIVE, body -> {
                invocation.console().in().transferTo(body);
                body.flush();
            });
            return 0;
        }
        Path local = invocation.console().directory().resolve(source);
        if (invocation.is("follow-link")) {
            local = local.toRealPath();
        }
        if (!Files.exists(local, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailure("no such file or directory: " + source);
        }
        if (found.isPresent() && !into && Files.isDirectory(local)) {
            throw new CommandFailure("cannot copy a directory to a file");
        }
        var name = into ? LocalFiles.lastPart(source) : destination.name();
        var files = new LocalFiles();
        var packed = local.normalize();
        invocation.streams().put(path, ARCHIVE, body -> files.pack(packed, name, body));
        return files.bytes();
    }
}
