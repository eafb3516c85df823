package dev.muster.manager.control.migration;

import dev.muster.api.DockerHost;
import dev.muster.api.HostContainer;
import dev.muster.api.MigrationHost;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A container of a swarm's service, with its host. */
record RunningContainer(MigrationHost host, DockerHost docker, HostContainer container) {
    /** By the id of their service, in the order of the hosts. */
    static Map<String, List<RunningContainer>> byService(Map<MigrationHost, DockerHost> dockers) {
        return dockers.entrySet().stream()
                .flatMap(one -> one.getValue().getContainersList().stream()
                        .filter(HostContainer::getRunning)
                        .map(container -> new RunningContainer(one.getKey(), one.getValue(), container)))
                .collect(Collectors.groupingBy(one -> one.container().getServiceId()));
    }

    String hostname() {
        return host.getHostname();
    }
}
