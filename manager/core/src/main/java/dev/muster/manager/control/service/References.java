package dev.muster.manager.control.service;

import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigReference;
import dev.muster.api.ConfigSpec;
import dev.muster.api.ContainerSpec;
import dev.muster.api.FileTarget;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.Secret;
import dev.muster.api.SecretReference;
import dev.muster.api.SecretSpec;
import dev.muster.api.ServiceSpec;
import dev.muster.api.check.ContainerSpecCheck;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves the references in a service's spec: names or ids of networks, secrets and configs become ids (secrets and
 * configs also keep the name). Reports all missing objects in one message. Pure.
 */
public final class References {
    private static final int READ_BY_ALL = 0444;

    private final Function<String, Optional<Network>> networks;
    private final Function<String, Optional<Secret>> secrets;
    private final Function<String, Optional<Config>> configs;

    private References(
            Function<String, Optional<Network>> networks,
            Function<String, Optional<Secret>> secrets,
            Function<String, Optional<Config>> configs) {
        this.networks = networks;
        this.secrets = secrets;
        this.configs = configs;
    }

    /** Resolves against the objects in the state. */
    public static References to(ClusterState state) {
        return new References(
                reference -> staying(state.network(reference)).or(() -> state.networkNamed(reference)),
                reference -> state.secret(reference).or(() -> state.secretNamed(reference)),
                reference -> state.config(reference).or(() -> state.configNamed(reference)));
    }

    /** Resolves against the objects that are about to be created, then against those in the state. */
    public References before(List<Network> newNetworks, List<Secret> newSecrets, List<Config> newConfigs) {
        return new References(
                reference -> newNetworks.stream()
                        .filter(n -> Names.of(n).equalsIgnoreCase(reference))
                        .findFirst()
                        .or(() -> networks.apply(reference)),
                reference -> newSecrets.stream()
                        .filter(s -> s.getId().equals(reference) || Names.of(s).equalsIgnoreCase(reference))
                        .findFirst()
                        .or(() -> secrets.apply(reference)),
                reference -> newConfigs.stream()
                        .filter(c -> c.getId().equals(reference) || Names.of(c).equalsIgnoreCase(reference))
                        .findFirst()
                        .or(() -> configs.apply(reference)));
    }

    /** The spec with ids in it; its file references are checked too, as they are complete only now. */
    public ServiceSpec resolve(ServiceSpec spec) {
        var resolved = spec.toBuilder();
        var task = resolved.getTaskBuilder();
        task.clearNetworks().addAllNetworks(networks(spec.getTask().getNetworksList()));
        var container = task.getContainerBuilder();
        container
                .clearSecrets()
                .addAllSecrets(secrets(spec.getTask().getContainer()))
                .clearConfigs()
                .addAllConfigs(configs(spec.getTask().getContainer()));
        ControlFailure.check(() -> ContainerSpecCheck.references(container.build()));
        return resolved.build();
    }

    private List<NetworkAttachmentConfig> networks(List<NetworkAttachmentConfig> attachments) {
        var resolved = new ArrayList<NetworkAttachmentConfig>();
        var seen = new HashSet<String>();
        for (var attachment : attachments) {
            var reference = attachment.getTarget();
            var network = networks.apply(reference)
                    .or(() -> PredefinedNetwork.of(reference).map(PredefinedNetwork::network))
                    .orElseThrow(() -> ControlFailure.notFound("network", reference));
            if (network.getSpec().getIngress()) {
                throw ControlFailure.invalid(
                        "Service cannot be explicitly attached to the ingress network \"" + Names.of(network) + "\"");
            }
            if (!seen.add(network.getId())) {
                throw ControlFailure.invalid("network " + Names.of(network) + " is attached twice");
            }
            resolved.add(attachment.toBuilder().setTarget(network.getId()).build());
        }
        return resolved;
    }

    private List<SecretReference> secrets(ContainerSpec container) {
        var resolved = new ArrayList<SecretReference>();
        var missing = new ArrayList<String>();
        for (var reference : container.getSecretsList()) {
            var found = find(secrets, reference.getSecretId(), reference.getSecretName());
            if (found.isEmpty()) {
                missing.add(shown(reference.getSecretId(), reference.getSecretName()));
                continue;
            }
            var name = name(reference.getSecretName(), found.get().getSpec().getAnnotations());
            var filled = reference.toBuilder().setSecretId(found.get().getId()).setSecretName(name);
            if (!reference.hasFile()) {
                filled.setFile(file(name));
            }
            resolved.add(filled.build());
        }
        requireNone("secret", missing);
        return resolved;
    }

    private List<ConfigReference> configs(ContainerSpec container) {
        var resolved = new ArrayList<ConfigReference>();
        var missing = new ArrayList<String>();
        for (var reference : container.getConfigsList()) {
            var found = find(configs, reference.getConfigId(), reference.getConfigName());
            if (found.isEmpty()) {
                missing.add(shown(reference.getConfigId(), reference.getConfigName()));
                continue;
            }
            var name = name(reference.getConfigName(), found.get().getSpec().getAnnotations());
            var filled = reference.toBuilder().setConfigId(found.get().getId()).setConfigName(name);
            if (!reference.hasFile()) {
                filled.setFile(file(name));
            }
            resolved.add(filled.build());
        }
        requireNone("config", missing);
        return resolved;
    }

    /** A service that asked for a specific version keeps it; otherwise the name has no version. */
    private static String name(String asked, Annotations found) {
        return Names.isEarlierVersion(asked) ? asked : Names.withoutVersion(found.getName());
    }

    /**
     * Looks up by id first, then by name. An unknown id may be a name, because the command line sends names that way.
     */
    private static <T> Optional<T> find(Function<String, Optional<T>> objects, String id, String name) {
        var byId = id.isEmpty() ? Optional.<T>empty() : objects.apply(id);
        return byId.isPresent() || name.isEmpty() ? byId : objects.apply(name);
    }

    /** The secret of a resolved reference. */
    SecretSpec secret(String id) {
        return secrets.apply(id).orElseThrow().getSpec();
    }

    /** Like {@link #secret}, for a config. */
    ConfigSpec config(String id) {
        return configs.apply(id).orElseThrow().getSpec();
    }

    private static String shown(String id, String name) {
        return name.isEmpty() ? id : name;
    }

    private static FileTarget file(String name) {
        return FileTarget.newBuilder()
                .setName(Names.withoutVersion(name))
                .setUid("0")
                .setGid("0")
                .setMode(READ_BY_ALL)
                .build();
    }

    private static void requireNone(String kind, List<String> missing) {
        if (!missing.isEmpty()) {
            throw ControlFailure.invalid(
                    kind + (missing.size() == 1 ? "" : "s") + " not found: " + String.join(", ", missing));
        }
    }

    private static Optional<Network> staying(Optional<Network> network) {
        return network.filter(found -> !found.getPendingDelete());
    }
}
