package dev.muster.worker.agent;

import com.google.protobuf.ByteString;
import dev.muster.api.Node;
import dev.muster.api.Peer;
import java.util.List;

/**
 * A listener for the managers' updates about the cluster and this node. The agent's threads call it; around the end of
 * a session, two may call it at the same time. It must not wait for the agent.
 */
public interface ClusterListener {

    /** The set of managers has changed and should be stored for the next start. */
    void managersChanged(List<Peer> managers);

    /** The root certificates (PEM) to trust from now on. Called for each session message, even without a change. */
    void rootChanged(ByteString rootCaPem);

    /** The node's object: role, availability, labels. Called for each session message, even without a change. */
    void nodeChanged(Node node);

    /** A session with a manager has begun, or has ended for the given reason. */
    void connectionChanged(boolean connected, String detail);

    /**
     * The managers refuse this node: its certificate is not valid, or it was removed, in which case its tasks end. The
     * agent keeps trying, and calls this after each refusal.
     */
    void refused(String reason);

    /** The refusal of a host that is a clone of the node. Its copies of the tasks end. */
    default void cloned(String reason) {
        refused(reason);
    }
}
