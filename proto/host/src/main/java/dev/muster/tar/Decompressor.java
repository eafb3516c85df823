package dev.muster.tar;

import dev.muster.host.Distribution;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.RunningProgram;
import dev.muster.host.SearchPath;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A stream that the program of its format unpacks. An archive chooses how much memory that takes, so it happens outside
 * this process, without privileges and under a limit. One thread reads, and must close it.
 */
final class Decompressor extends InputStream {
    private static final int BUFFER_BYTES = 1 << 16;

    private final RunningProgram program;
    private final Thread feeder;
    private volatile @Nullable Exception sourceFailure;

    Decompressor(Compression format, InputStream source) throws IOException {
        String name = format.program();
        if (SearchPath.ofProcess().find(name).isEmpty()) {
            throw new TarFailure("the archive is compressed with " + name + ", which is not installed on the node: "
                    + Distribution.ofHost().install(format == Compression.XZ ? "xz-utils" : name));
        }
        try {
            program = new Program(name, "-dc").isolate().start();
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        }
        OutputStream input = program.input();
        feeder = Thread.ofPlatform().daemon().name("input-of-" + name).start(() -> feed(source, input));
    }

    private void feed(InputStream source, OutputStream input) {
        try (input) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = take(source, buffer); count >= 0; count = take(source, buffer)) {
                input.write(buffer, 0, count);
            }
        } catch (IOException _) {
            // The program has ended, and its exit tells why.
        }
    }

    private int take(InputStream source, byte[] buffer) {
        try {
            return source.read(buffer);
        } catch (IOException | RuntimeException e) {
            sourceFailure = e;
            return -1;
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = program.output().read(target, offset, length);
        if (count < 0) {
            checkEnd();
        }
        return count;
    }

    private void checkEnd() throws IOException {
        try {
            var exit = program.await();
            switch (sourceFailure) {
                case RuntimeException e -> throw e;
                case Exception e -> throw new IOException(e.getMessage(), e);
                case null -> {}
            }
            if (exit.code() != 0) {
                throw new TarFailure(String.valueOf(exit.failure().getMessage()));
            }
        } catch (InterruptedException _) {
            throw interrupted();
        }
    }

    /** Returns when the source is no longer read, so that its owner can use it again. */
    @Override
    public void close() throws IOException {
        program.close();
        try {
            feeder.join();
        } catch (InterruptedException _) {
            feeder.interrupt();
            throw interrupted();
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while unpacking an archive");
    }
}
