package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.RuntimeFailure;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The named pipes of one command's streams. */
final class CommandPipes implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(CommandPipes.class.getName());

    private final List<Path> files = new ArrayList<>();
    private final Optional<InputPipe> input;
    private final List<OutputPipe> outputs = new ArrayList<>();
    private final CountDownLatch read;
    private final ExecProcess.Streams streams;

    /**
     * @param path the prefix for the pipes' paths
     * @param terminal whether the command has a terminal, and therefore only one output stream
     */
    CommandPipes(Path path, boolean withInput, boolean terminal, ExecProcess process, LongSupplier nanos) {
        this.read = new CountDownLatch(terminal ? 1 : 2);
        try {
            Path in = withInput ? file(path, "-in") : Path.of("");
            input = withInput ? Optional.of(new InputPipe(in, process::endInput)) : Optional.empty();
            Path out = file(path, "-out");
            outputs.add(new OutputPipe(out, nanos, read::countDown));
            Path errors = terminal ? Path.of("") : file(path, "-err");
            if (!terminal) {
                outputs.add(new OutputPipe(errors, nanos, read::countDown));
            }
            streams = new ExecProcess.Streams(in.toString(), out.toString(), errors.toString(), terminal);
        } catch (IOException | RuntimeFailure e) {
            close();
            throw RuntimeFailure.internal("cannot create the pipes of a command", e);
        }
    }

    private Path file(Path path, String suffix) {
        Path file = path.resolveSibling(path.getFileName() + suffix);
        files.add(file);
        return file;
    }

    ExecProcess.Streams streams() {
        return streams;
    }

    /** Call this when the shim has opened the pipes. */
    void closeWriteSide() {
        outputs.forEach(each -> quietly(each::closeWriteSide));
    }

    InputStream output() {
        return outputs.getFirst();
    }

    InputStream errors() {
        return outputs.size() > 1 ? outputs.getLast() : InputStream.nullInputStream();
    }

    OutputStream input() {
        return input.<OutputStream>map(pipe -> pipe).orElseGet(OutputStream::nullOutputStream);
    }

    /** Whether the readers have waited this long for more output. */
    boolean isSilent(Duration since) {
        return outputs.stream().allMatch(each -> each.isSilent(since));
    }

    /** False if the output has not been read completely at the timeout. */
    boolean awaitRead(Duration atMost) throws InterruptedException {
        return read.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void quietly(Closeable step) {
        try {
            step.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a command''s pipe: {0}", e.getMessage());
        }
    }

    @Override
    public void close() {
        input.ifPresent(pipe -> quietly(pipe::abandon));
        outputs.forEach(CommandPipes::quietly);
        files.forEach(file -> quietly(() -> Files.deleteIfExists(file)));
    }
}
