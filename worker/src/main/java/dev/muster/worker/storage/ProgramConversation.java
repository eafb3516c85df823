package dev.muster.worker.storage;

import com.google.protobuf.ByteString;
import dev.muster.api.TransferFrame;
import dev.muster.host.RunningProgram;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;

/** A program's input and output as frames. It blocks in the kernel, so use platform threads. Closing ends the program. */
final class ProgramConversation implements Conversation<TransferFrame, TransferFrame> {
    private static final Logger LOG = System.getLogger(ProgramConversation.class.getName());
    private static final int FRAME_BYTES = 128 * 1024;

    private final RunningProgram running;
    private final boolean checked;
    private final byte[] buffer = new byte[FRAME_BYTES];
    private boolean ended;

    /** @param checked whether a failure of the program becomes a last frame with its error */
    ProgramConversation(RunningProgram running, boolean checked) {
        this.running = running;
        this.checked = checked;
    }

    @Override
    public void send(TransferFrame frame) throws IOException {
        frame.getData().writeTo(running.input());
        running.input().flush();
    }

    @Override
    public Optional<TransferFrame> next() throws IOException {
        if (ended) {
            return Optional.empty();
        }
        int length = running.output().read(buffer);
        if (length >= 0) {
            return Optional.of(TransferFrame.newBuilder()
                    .setData(ByteString.copyFrom(buffer, 0, length))
                    .build());
        }
        ended = true;
        try {
            var exit = running.await();
            return checked && exit.code() != 0
                    ? Optional.of(TransferFrame.newBuilder()
                            .setError(String.valueOf(exit.failure().getMessage()))
                            .build())
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a program");
        }
    }

    @Override
    public void end() {
        try {
            running.input().close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the program exited first: {0}", e.getMessage());
        }
    }

    @Override
    public void close() {
        running.close();
        end();
    }
}
