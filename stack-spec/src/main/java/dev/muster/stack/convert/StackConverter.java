package dev.muster.stack.convert;

import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.label.LabelPlace;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Value;
import dev.muster.stack.load.LoadContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts a merged stack to its specs. Services are sorted by name. The result has the networks and external objects
 * that a service uses, and all secrets and configs that the file defines, except secrets that only builds use.
 */
public final class StackConverter {

    private final Namespace namespace;
    private final LoadContext context;

    public StackConverter(String stack, LoadContext context) {
        this.namespace = new Namespace(stack);
        this.context = context;
    }

    /** Adds to the context's problems and warnings; the result counts only if there are no problems. */
    public StackSpec convert(Value.Mapping stack) {
        context.warnings().addAll(Ignored.warnings(stack, context.dialect()));
        stack.scalar("name").ifPresent(this::named);
        StackSpec.Builder result = StackSpec.newBuilder().setNamespace(namespace.name());
        var services = new ServiceConverter(namespace, stack, context);
        var rules = new NodeRules(new Places(namespace, stack), context.problems());
        entries(stack, "services").forEach((name, field) -> {
            int before = context.problems().all().size();
            ServiceSpec service = services.convert(name, (Value.Mapping) field.value());
            result.addServices(service);
            result.addAllRelativeBinds(relativeBinds((Value.Mapping) field.value()));
            if (Builds.isOnlyBuilt((Value.Mapping) field.value())) {
                result.addBuildOnly(namespace.scope(name));
            }
            if (context.problems().all().size() == before) {
                rules.check(name, field, service);
            }
        });
        networks(stack, result);
        objects(stack, result);
        var volumes = new ClusterVolumeConverter(namespace, stack, context.problems());
        entries(stack, "volumes").forEach((name, field) -> {
            if (field.value() instanceof Value.Mapping entry
                    && entry.find(ClusterVolumeConverter.KEY).isPresent()) {
                volumes.convert(name, entry).ifPresent(result::addClusterVolumes);
            } else if (field.value() instanceof Value.Mapping entry) {
                checkLabels(name, entry, result);
            }
        });
        return result.build();
    }

    private static List<String> relativeBinds(Value.Mapping service) {
        return service.items("volumes").stream()
                .map(Value.Mapping.class::cast)
                .filter(mount -> mount.text("type").equals("bind"))
                .flatMap(mount -> mount.scalar("source").stream())
                .filter(source -> !source.written().startsWith("/"))
                .map(Value.Scalar::text)
                .toList();
    }

    /** Managers get the labels of a volume only with its mounts, and none of an external one. */
    private void checkLabels(String name, Value.Mapping volume, StackSpec.Builder result) {
        var full = namespace.nameOf(name, volume);
        var labels = namespace.labels(volume);
        if (volume.flag("external")) {
            LabelPlace.EXTERNAL_VOLUME
                    .refusal(labels)
                    .ifPresent(refusal ->
                            context.problems().add(volume.keyAt("labels"), "volume " + name + ": " + refusal));
        } else if (result.getServicesList().stream()
                .flatMap(service -> service.getTask().getContainer().getMountsList().stream())
                .noneMatch(mount -> mount.getSource().equals(full))) {
            context.warnings().addAll(LabelPlace.VOLUME.warnings("volume " + name, labels.keySet()));
        }
    }

    /** Compose has a key for the name of the stack. Here the name is an argument of the command. */
    private void named(Value.Scalar name) {
        if (!name.text().equals(namespace.name())) {
            String message = name.at() + ": the name " + name.text() + " has no effect: the stack is deployed as "
                    + namespace.name();
            context.warnings().add(message);
        }
    }

    private static Map<String, Value.Field> entries(Value.Mapping stack, String section) {
        return new TreeMap<>(stack.part(section).fields());
    }

    private void networks(Value.Mapping stack, StackSpec.Builder result) {
        var used = new TreeSet<String>();
        for (ServiceSpec service : result.getServicesList()) {
            service.getTask().getNetworksList().forEach(network -> used.add(network.getTarget()));
        }
        var objects = new ObjectConverter(namespace, context);
        Map<String, Value.Field> networks = entries(stack, "networks");
        if (!networks.containsKey(ServiceConverter.DEFAULT_NETWORK)) {
            Position at = stack.at();
            networks.put(ServiceConverter.DEFAULT_NETWORK, new Value.Field(at, Value.Mapping.empty(at)));
        }
        networks.forEach((name, field) -> {
            Value.Mapping entry = (Value.Mapping) field.value();
            String full = namespace.nameOf(name, entry);
            if (used.contains(full) && entry.flag("external")) {
                result.addExternalNetworks(full);
            } else if (used.contains(full)) {
                result.addNetworks(objects.network(name, entry));
            }
        });
    }

    private void objects(Value.Mapping stack, StackSpec.Builder result) {
        var usedSecrets = new TreeSet<String>();
        var usedConfigs = new TreeSet<String>();
        for (ServiceSpec service : result.getServicesList()) {
            var container = service.getTask().getContainer();
            container.getSecretsList().forEach(secret -> usedSecrets.add(secret.getSecretName()));
            container.getConfigsList().forEach(config -> usedConfigs.add(config.getConfigName()));
        }
        var objects = new ObjectConverter(namespace, context);
        Set<String> ofBuilds =
                context.dialect() == Dialect.COMPOSE ? new Builds(namespace, stack, context).secrets() : Set.of();
        entries(stack, "secrets").forEach((name, field) -> {
            Value.Mapping entry = (Value.Mapping) field.value();
            if (ofBuilds.contains(name) && !usedSecrets.contains(namespace.nameOf(name, entry))) {
                return;
            }
            if (!entry.flag("external")) {
                result.addSecrets(objects.secret(name, entry));
            } else if (usedSecrets.contains(namespace.nameOf(name, entry))) {
                result.addExternalSecrets(namespace.nameOf(name, entry));
            }
        });
        entries(stack, "configs").forEach((name, field) -> {
            Value.Mapping entry = (Value.Mapping) field.value();
            if (!entry.flag("external")) {
                result.addConfigs(objects.config(name, entry));
            } else if (usedConfigs.contains(namespace.nameOf(name, entry))) {
                result.addExternalConfigs(namespace.nameOf(name, entry));
            }
        });
    }
}
