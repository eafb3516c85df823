package dev.muster.docker.container;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Task;
import dev.muster.http.Exchange;
import dev.muster.rpc.Conversation;
import java.io.IOException;
import java.util.Optional;

/** The way to a container: it is on this node, or is reached through the managers. */
interface ContainerLocation {
    String containerId();

    Task task();

    /** Fails with status 409 if the container is known not to run. */
    void requireRunning();

    /**
     * Lets the container's node answer a request.
     *
     * @param path with the container's full id
     * @param action for the audit log; empty if the request is not recorded
     */
    void serve(Exchange exchange, String path, Optional<String> action) throws IOException;

    /** Fails with {@link RpcFailure} if the command is refused, or the container cannot be reached. */
    Conversation<ExecInput, ExecOutput> exec(ExecOrder order);
}
