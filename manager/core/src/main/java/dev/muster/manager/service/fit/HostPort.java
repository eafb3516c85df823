package dev.muster.manager.service.fit;

import dev.muster.api.ServiceRevision;
import dev.muster.api.network.PortAddresses;
import java.util.HashSet;
import java.util.Set;

/** A port that only one task of a node can publish. */
record HostPort(int protocol, int number) {
    static Set<HostPort> of(ServiceRevision revision) {
        if (revision.getEndpoint().getPortsCount() == 0) {
            return Set.of();
        }
        var ports = new HashSet<HostPort>();
        for (var port : revision.getEndpoint().getPortsList()) {
            if (PortAddresses.isOnHost(port)) {
                ports.add(new HostPort(port.getProtocolValue(), port.getPublishedPort()));
            }
        }
        return ports;
    }
}
