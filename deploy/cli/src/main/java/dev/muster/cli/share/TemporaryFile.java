package dev.muster.cli.share;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A private file that loses its name as it is opened, so that nothing is left however the command ends. */
public final class TemporaryFile {

    private TemporaryFile() {}

    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Writes the file, and returns it for reading from its start.
     *
     * @throws IOException if the content cannot be read; a full disk is a {@link CommandFailure}
     */
    static FileChannel write(Console console, Content content) throws IOException {
        Path directory = directory(console);
        FileChannel file = create(directory);
        try {
            content.writeTo(new FilterOutputStream(Channels.newOutputStream(file)) {
                @Override
                public void write(byte[] bytes, int offset, int length) {
                    try {
                        out.write(bytes, offset, length);
                    } catch (IOException failure) {
                        throw cannotWrite(directory, failure);
                    }
                }
            });
            return file.position(0);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    /** Images are large, and /tmp is often in memory. */
    public static Path directory(Console console) {
        String chosen = console.variable("TMPDIR");
        if (!chosen.isEmpty()) {
            return console.directory().resolve(chosen);
        }
        Path onDisk = Path.of("/var/tmp");
        return Files.isWritable(onDisk) ? onDisk : Path.of("/tmp");
    }

    private static FileChannel create(Path directory) {
        try {
            return FileChannel.open(
                    Files.createTempFile(directory, "muster-", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException failure) {
            throw cannotWrite(directory, failure);
        }
    }

    private static CommandFailure cannotWrite(Path directory, IOException failure) {
        return new CommandFailure("cannot write a temporary file in " + directory + ": " + ImageArchive.reason(failure)
                + ". Set TMPDIR to a directory with enough space for the image");
    }
}
