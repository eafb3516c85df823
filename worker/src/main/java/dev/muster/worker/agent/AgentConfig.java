package dev.muster.worker.agent;

import dev.muster.api.AddressConflict;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * How this node takes part in its cluster.
 *
 * @param managers the initial addresses as HOST:PORT; a manager node lists its own first. More are learned later
 * @param dataPathAddress the address that other nodes' VXLAN traffic comes to; empty: the address that managers see
 * @param addressMissing whether the host lacks the address by which other nodes know it, as a clone does
 * @param silenced whether the host is a clone with its original's address, and so must contact nobody; may take a second
 * @param conflict another host that has this node's address
 */
public record AgentConfig(
        List<String> managers,
        String dataPathAddress,
        BooleanSupplier addressMissing,
        BooleanSupplier silenced,
        Supplier<Optional<AddressConflict>> conflict) {
    public AgentConfig {
        managers = List.copyOf(managers);
    }
}
