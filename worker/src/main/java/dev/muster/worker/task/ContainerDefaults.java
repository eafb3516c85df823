package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.Ulimit;
import dev.muster.api.log.LogSettings;
import dev.muster.net.plan.AddressPool;
import dev.muster.worker.mount.IdRange;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The operator's defaults for containers on this node. Pure.
 *
 * @param ids those of the containers' users; empty: they are the host's users
 * @param addressPools the subnets for bridge networks; empty: private ones
 * @param pluginDirs where volume plugins are found
 * @param cdiDirs where the files that describe devices are found
 */
public record ContainerDefaults(
        Driver logDriver,
        List<Ulimit> ulimits,
        DnsConfig dns,
        Optional<IdRange> ids,
        List<AddressPool> addressPools,
        List<Path> pluginDirs,
        List<Path> cdiDirs) {

    public ContainerDefaults {
        ulimits = List.copyOf(ulimits);
    }

    public Driver log(Driver asked) {
        return LogSettings.onNode(asked, logDriver);
    }

    /** The service's driver, else the cluster's, else the node's. */
    public Driver log(AssignedTask assigned) {
        return log(assigned.revision()
                .filter(revision -> revision.getTask().hasLogDriver())
                .map(revision -> revision.getTask().getLogDriver())
                .orElse(assigned.defaultLogDriver()));
    }

    /** Adds the node's limits for the resources that the container does not limit itself. */
    public ContainerSpec limited(ContainerSpec spec) {
        var filled = spec.toBuilder();
        ulimits.stream()
                .filter(limit -> spec.getUlimitsList().stream()
                        .map(Ulimit::getName)
                        .noneMatch(limit.getName()::equalsIgnoreCase))
                .forEach(filled::addUlimits);
        return filled.build();
    }

    /** Gives the container the node's DNS servers, domains and options, each unless it has its own. */
    ContainerSpec withDns(ContainerSpec spec) {
        var own = spec.getDns();
        return spec.toBuilder()
                .setDns(DnsConfig.newBuilder()
                        .addAllNameservers((own.getNameserversCount() > 0 ? own : dns).getNameserversList())
                        .addAllSearch((own.getSearchCount() > 0 ? own : dns).getSearchList())
                        .addAllOptions((own.getOptionsCount() > 0 ? own : dns).getOptionsList()))
                .build();
    }
}
