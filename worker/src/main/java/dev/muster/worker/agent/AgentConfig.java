package dev.muster.worker.agent;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * How this node takes part in its cluster.
 *
 * @param managers the initial addresses as HOST:PORT; a manager node lists its own first. More are learned later
 * @param dataPathAddress the address that other nodes' VXLAN traffic comes to; empty: the address that managers see
 * @param addressMissing whether the host lacks the address by which other nodes know it, as a clone does
 */
public record AgentConfig(List<String> managers, String dataPathAddress, BooleanSupplier addressMissing) {
    public AgentConfig {
        managers = List.copyOf(managers);
    }
}
