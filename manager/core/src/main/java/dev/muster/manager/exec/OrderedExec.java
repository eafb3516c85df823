package dev.muster.manager.exec;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOutput;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.util.Optional;

/**
 * The conversation with a node that runs a command. The node is told of the close through a separate channel: in the
 * conversation itself, the close would queue behind all input that the command has not read and may never read.
 *
 * @param notice tells the node of the close
 */
record OrderedExec(Conversation<ExecInput, ExecOutput> node, Runnable notice)
        implements Conversation<ExecInput, ExecOutput> {
    @Override
    public void send(ExecInput message) throws IOException {
        node.send(message);
    }

    @Override
    public Optional<ExecOutput> next() throws IOException {
        return node.next();
    }

    @Override
    public void end() {
        node.end();
    }

    @Override
    public void close() {
        node.close();
        notice.run();
    }
}
