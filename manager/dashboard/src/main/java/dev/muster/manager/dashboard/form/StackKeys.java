package dev.muster.manager.dashboard.form;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FileTarget;
import dev.muster.api.Hook;
import dev.muster.api.HookSpec;
import dev.muster.api.Mount;
import dev.muster.api.PortConfig;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Replicas;
import dev.muster.stack.convert.Namespace;
import dev.muster.stack.grammar.Vocabulary;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the form can change of a spec, under the keys of a stack file. A value is a text, a number, a boolean, a map, a
 * list that counts as a whole, or a set whose elements count one by one.
 */
final class StackKeys {
    /** The keys of the single values that stack files write as the form does, by the names of their fields. */
    private static final Map<String, String> PATHS = Map.of(
            "health-", "healthcheck.",
            "restart-", "deploy.restart_policy.",
            "update-", "deploy.update_config.",
            "limit-", "deploy.resources.limits.",
            "reserve-", "deploy.resources.reservations.");

    /** A text that stands for a variable of the stack, because its value is hidden. */
    record Variable(String name) {}

    private final ServiceSpec spec;
    private final ContainerSpec container;
    private final Map<String, Object> file = new LinkedHashMap<>();
    private final Map<String, Object> service;

    private StackKeys(ServiceSpec spec, String name) {
        this.spec = spec;
        this.container = spec.getTask().getContainer();
        this.service = part(part(file, "services"), local(name));
    }

    static Map<String, Object> of(ServiceSpec spec, String name, UnaryOperator<String> networkNames) {
        var keys = new StackKeys(spec, name);
        keys.container();
        keys.objects(networkNames);
        keys.deploy();
        return keys.file;
    }

    @SuppressWarnings("unchecked") // Only this method puts something under these keys.
    private static Map<String, Object> part(Map<String, Object> map, String key) {
        return (Map<String, Object>) map.computeIfAbsent(key, _ -> new LinkedHashMap<String, Object>());
    }

    /** Leaves out what is empty, zero or false. */
    private static void put(Map<String, Object> map, String path, Object value) {
        if (List.of("", 0, 0L, false, List.of(), Set.of(), Map.of()).contains(value)) {
            return;
        }
        int dot = path.indexOf('.');
        if (dot < 0) {
            map.put(path, value);
        } else {
            put(part(map, path.substring(0, dot)), path.substring(dot + 1), value);
        }
    }

    /** @param pairs paths and values in turn */
    private static Map<String, Object> map(Object... pairs) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            put(map, (String) pairs[i], pairs[i + 1]);
        }
        return map;
    }

    private static <T> Set<Object> each(List<T> elements, Function<T, Object> value) {
        return new LinkedHashSet<>(elements.stream().map(value).toList());
    }

    /** The name without that of the service's stack. */
    private String local(String name) {
        String prefix = spec.getAnnotations().getLabelsOrDefault(Namespace.LABEL, "") + "_";
        return prefix.length() > 1 && name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }

    private static Map<String, String> own(Map<String, String> labels) {
        var own = new TreeMap<>(labels);
        own.keySet().removeIf(Tables::isInternal);
        return own;
    }

    private void container() {
        put(service, "image", Settings.imageName(spec));
        put(service, "entrypoint", container.getCommandList());
        put(service, "command", container.getArgsList());
        for (String variable : container.getEnvList()) {
            String[] parts = variable.split("=", 2);
            part(service, "environment").put(parts[0], parts.length == 1 ? new Variable(parts[0]) : parts[1]);
        }
        put(service, "labels", own(container.getLabelsMap()));
        put(service, "healthcheck.test", container.getHealthcheck().getTestList());
        for (var hook : HookSpec.getDescriptor().getFields()) {
            put(
                    service,
                    hook.getName(),
                    HookTables.steps(spec, hook).stream().map(StackKeys::step).toList());
        }
        put(service, "ports", each(spec.getEndpoint().getPortsList(), StackKeys::port));
        String gpus = Settings.gpus(spec);
        put(service, "gpus", gpus.matches("[0-9]+") ? List.of(map("count", Long.valueOf(gpus))) : gpus);
    }

    private static Object step(Hook step) {
        Map<String, Object> variables = new LinkedHashMap<>();
        step.getEnvList().stream()
                .map(line -> line.split("=", 2)[0])
                .forEach(name -> variables.put(name, new Variable(name)));
        return map(
                "command", step.getCommandList(),
                "image", step.getImage(),
                "user", step.getUser(),
                "working_dir", step.getDir(),
                "environment", variables,
                "privileged", step.getPrivileged(),
                "per_replica", step.getPerReplica(),
                "x-timeout", step.hasTimeout() ? Format.TIME.show().apply(step.getTimeout()) : "");
    }

    private static Object port(PortConfig port) {
        return map(
                "target", port.getTargetPort(),
                "published", port.getPublishedPort(),
                "protocol", Vocabulary.PORT_PROTOCOL.word(port.getProtocol()),
                "mode", Vocabulary.PUBLISH_MODE.word(port.getPublishMode()),
                "host_ip", port.getHostIp(),
                "prefer", port.getPreferLocal() ? "local" : "");
    }

    private void objects(UnaryOperator<String> networkNames) {
        put(service, "volumes", each(container.getMountsList(), this::mount));
        put(
                service,
                "secrets",
                each(container.getSecretsList(), one -> file("secrets", one.getSecretName(), one.getFile())));
        put(
                service,
                "configs",
                each(container.getConfigsList(), one -> file("configs", one.getConfigName(), one.getFile())));
        put(
                service,
                "networks",
                each(
                        spec.getTask().getNetworksList(),
                        one -> declared("networks", networkNames.apply(one.getTarget()))));
    }

    /** The key of an object. One that is not the stack's own is declared as external. */
    private String declared(String section, String name) {
        if (local(name).equals(name)) {
            part(part(file, section), name).put("external", true);
        }
        return local(name);
    }

    private Object file(String section, String name, FileTarget target) {
        return map(
                "source", declared(section, name),
                "target", target.getName(),
                "uid", target.getUid().equals("0") ? "" : target.getUid(),
                "gid", target.getGid().equals("0") ? "" : target.getGid(),
                "mode", target.getMode() == 0444 ? 0 : target.getMode());
    }

    private Object mount(Mount mount) {
        String source = mount.getSource();
        if (mount.getType() == Mount.Type.VOLUME && !source.isEmpty()) {
            // A name with placeholders cannot be a key.
            source = local(source).replaceAll("[{][{].*?[}][}]", "n");
            var entry = part(part(file, "volumes"), source);
            put(
                    entry,
                    "name",
                    mount.getSource().equals(source)
                                    || !local(mount.getSource()).equals(source)
                            ? mount.getSource()
                            : "");
            put(entry, "labels", own(mount.getVolume().getLabelsMap()));
        }
        return map(
                "type", Vocabulary.MOUNT_TYPE.word(mount.getType()),
                "source", source,
                "target", mount.getTarget(),
                "read_only", mount.getReadOnly(),
                "volume.nocopy", mount.getVolume().getNoCopy(),
                "volume.subpath", mount.getVolume().getSubpath(),
                "bind.propagation", mount.getBind().getPropagation(),
                "bind.create_host_path", mount.getBind().getCreateMountpoint(),
                "tmpfs.size", mount.getTmpfs().getSizeBytes(),
                "tmpfs.mode", mount.getTmpfs().getMode());
    }

    private void deploy() {
        var deploy = part(service, "deploy");
        put(deploy, "mode", Replicas.isReplicated(spec) ? "" : Replicas.mode(spec));
        if (!Replicas.isGlobal(spec)) {
            deploy.put("replicas", Replicas.slots(spec));
        }
        put(deploy, "labels", own(spec.getAnnotations().getLabelsMap()));
        var placement = spec.getTask().getPlacement();
        put(deploy, "placement.constraints", each(placement.getConstraintsList(), text -> text));
        put(
                deploy,
                "placement.preferences",
                placement.getSpreadList().stream()
                        .map(label -> map("spread", label))
                        .toList());
        put(deploy, "placement.max_replicas_per_node", placement.getMaxReplicas());
        Stream.of(Settings.health(), Settings.restart(), Settings.update(), Settings.resources())
                .flatMap(List::stream)
                .forEach(part -> value(((Setting) part).field()));
    }

    /** The field's key in a service. It has no dot unless it is one of {@link #PATHS}. */
    static String path(Field<?> field) {
        String name = field.name();
        String prefix = name.substring(0, name.indexOf('-') + 1);
        return (PATHS.getOrDefault(prefix, prefix) + name.substring(prefix.length()))
                .replace('-', '_')
                .replaceFirst("cpu$", "cpus");
    }

    private void value(Field<ServiceSpec> field) {
        String path = path(field);
        String key = path.substring(path.lastIndexOf('.') + 1);
        String text = field.read().apply(spec);
        if (path.equals(key) || key.equals("cmd")) {
            return;
        }
        if (key.equals("parallelism")) {
            // Without the key, one task is replaced at a time.
            part(part(service, "deploy"), "update_config")
                    .put(key, Settings.withPolicy(spec).getUpdate().getParallelism());
        } else if (key.equals("max_failure_ratio") && !text.isEmpty()) {
            put(service, path, Double.valueOf(text));
        } else {
            put(
                    service,
                    path,
                    text.matches("[0-9]+") && !Set.of("cpus", "memory").contains(key)
                            ? (Object) Long.valueOf(text)
                            : text);
        }
    }
}
