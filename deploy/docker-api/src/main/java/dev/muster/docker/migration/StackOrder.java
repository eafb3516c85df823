package dev.muster.docker.migration;

import dev.muster.api.ConfigReference;
import dev.muster.api.PortConfig;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Ulimit;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.stack.grammar.Capabilities;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Writes a service that Docker has made from a stack file as Muster would have, so that deploying the file restarts no
 * task. Docker's clients leave some lists in the file's order or in a random one. Pure.
 */
final class StackOrder {
    private StackOrder() {}

    /** @param networkNames by id */
    static ServiceSpec of(ServiceSpec spec, Map<String, String> networkNames) {
        var labels = spec.getAnnotations().getLabelsMap();
        if (!labels.containsKey(StackCheck.NAMESPACE_LABEL)) {
            return spec;
        }
        var result = spec.toBuilder();
        if (spec.hasEndpoint()) {
            result.getEndpointBuilder()
                    .clearPorts()
                    .addAllPorts(sorted(spec.getEndpoint().getPortsList(), PortConfig::getPublishedPort));
        }
        var networks = sorted(
                spec.getTask().getNetworksList(), one -> networkNames.getOrDefault(one.getTarget(), one.getTarget()));
        var old = spec.getTask().getContainer();
        var container = result.getTaskBuilder()
                .clearNetworks()
                .addAllNetworks(networks)
                .getContainerBuilder()
                .setImage(ImageReference.familiar(old.getImage()))
                .clearSecrets()
                .addAllSecrets(sorted(old.getSecretsList(), SecretReference::getSecretName))
                .clearConfigs()
                .addAllConfigs(sorted(old.getConfigsList(), ConfigReference::getConfigName))
                .clearHosts()
                .addAllHosts(sorted(old.getHostsList(), line -> line))
                .clearUlimits()
                .addAllUlimits(sorted(old.getUlimitsList(), Ulimit::getName));
        // Of two values of a variable, the order decides.
        if (old.getEnvList().stream()
                        .map(variable -> variable.split("=", 2)[0])
                        .distinct()
                        .count()
                == old.getEnvCount()) {
            container.clearEnv().addAllEnv(sorted(old.getEnvList(), variable -> variable));
        }
        Capabilities.of(old.getCapabilityAddList(), old.getCapabilityDropList()).put(container);
        return result.build();
    }

    private static <T, K extends Comparable<K>> List<T> sorted(List<T> list, Function<T, K> key) {
        return list.stream().sorted(Comparator.comparing(key)).toList();
    }
}
