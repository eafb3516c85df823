package dev.muster.cli.swarm;

import dev.muster.api.BackupRequest;
import dev.muster.api.ConfirmBackupRequest;
import dev.muster.api.SendStateRequest;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.AtomicFiles;
import dev.muster.host.SizeText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code swarm backup}. */
final class SwarmBackup {

    private static final String STDOUT = "-";

    private SwarmBackup() {}

    static Flags backupFlags() {
        return new Flags()
                .quiet("Print nothing but errors")
                .bool("to-target", "Send it to the backup target, instead of a file");
    }

    static void backup(Invocation invocation) {
        if (invocation.is("to-target") != invocation.operands().isEmpty()) {
            throw new CommandFailure("specify either a file, - for standard output, or --to-target");
        }
        if (invocation.is("to-target")) {
            var sent = invocation.call(NodeCalls.sendState(), SendStateRequest.getDefaultInstance());
            if (!invocation.is("quiet")) {
                invocation.print("The cluster's state is saved at " + sent.getAddress() + ".");
            }
            return;
        }
        String name = invocation.first();
        if (name.equals(STDOUT)) {
            if (invocation.console().terminal().out()) {
                throw new CommandFailure("a backup cannot be written to a terminal: redirect it, or specify a file");
            }
            receive(invocation, invocation.console().out());
            if (invocation.console().out().checkError()) {
                throw new CommandFailure("the backup is incomplete: cannot write to standard output");
            }
            confirm(invocation);
            return;
        }
        Path file = Path.of(name);
        Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        try {
            long bytes = write(invocation, unfinished);
            AtomicFiles.move(unfinished, file);
            confirm(invocation);
            if (!invocation.is("quiet")) {
                invocation.print(file + ": " + SizeText.of(bytes)
                        + ". Anyone who has this file controls the cluster, its secrets"
                        + " included, unless managers are locked: then the unlock key is needed too.");
            }
        } catch (IOException failure) {
            throw new CommandFailure("cannot write " + file + ": " + failure);
        } catch (UncheckedIOException failure) {
            throw new CommandFailure("cannot write " + file + ": " + failure.getCause());
        } finally {
            delete(unfinished);
        }
    }

    /** The backup is good whether or not the cluster records it. */
    private static void confirm(Invocation invocation) {
        try {
            invocation.call(NodeCalls.confirmBackup(), ConfirmBackupRequest.getDefaultInstance());
        } catch (DaemonFailure | UnreachableFailure failure) {

            invocation.warn("The backup is complete, but the dashboard may not show it: " + failure.getMessage());
        }
    }

    /** Writes the backup. It is on disk when this method returns. */
    private static long write(Invocation invocation, Path file) throws IOException {
        delete(file);
        var owner = AtomicFiles.mode("rw-------");
        try (FileChannel channel =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), owner)) {
            long bytes = receive(invocation, Channels.newOutputStream(channel));
            channel.force(true);
            return bytes;
        }
    }

    private static long receive(Invocation invocation, OutputStream out) {
        var progress = new ByteProgress(invocation);
        var images = new AtomicInteger();
        invocation.daemon().stream(NodeCalls.backup(), BackupRequest.getDefaultInstance(), piece -> {
            try {
                piece.getData().writeTo(out);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            progress.add(piece.getData().size());
            images.set(piece.getSharedImages());
        });
        progress.end();
        if (images.get() > 0 && !invocation.is("quiet")) {
            invocation.warn(
                    "The backup has only the names of the shared images, not their layers: after a restore, share them"
                            + " again. A backup target gets the layers too: see 'muster backup target --help'.");
        }
        return progress.bytes();
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failure) {
            throw new CommandFailure("cannot delete " + file + ": " + failure);
        }
    }
}
