package dev.muster.worker.agent;

import dev.muster.net.SandboxNetwork;

/** Opens this node's networks, once the cluster's settings are known. */
@FunctionalInterface
public interface NetworkFactory {

    /**
     * Opens the networks and adopts their existing state.
     *
     * @param underlayAddress this node's address, to which other nodes send
     * @throws dev.muster.net.repair.OverlayException if the host does not meet the requirements
     */
    SandboxNetwork open(String underlayAddress, int vxlanPort);
}
