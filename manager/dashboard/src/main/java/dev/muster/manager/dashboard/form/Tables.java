package dev.muster.manager.dashboard.form;

import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.FileTarget;
import dev.muster.api.Mount;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.PortConfig;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.dashboard.form.Table.Column;
import dev.muster.manager.dashboard.form.Table.Flags;
import dev.muster.manager.dashboard.form.Table.Update;
import dev.muster.stack.grammar.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The lists of a spec that the form can change. */
final class Tables {
    /** As the command gives a secret or a config. */
    private static final FileTarget FILE =
            FileTarget.newBuilder().setUid("0").setGid("0").setMode(0444).build();

    private Tables() {}

    private static ContainerSpec container(ServiceSpec spec) {
        return spec.getTask().getContainer();
    }

    private static ContainerSpec.Builder container(ServiceSpec.Builder spec) {
        return spec.getTaskBuilder().getContainerBuilder();
    }

    /** Values are not shown, so a field that is left empty keeps its value. */
    static Table<String> environment() {
        UnaryOperator<String> name = variable -> variable.replaceFirst("(?s)=.*", "");
        Field<String> key = Field.text("name", "Name", "", name, (_, text) -> key(text) + "=");
        Field<String> value =
                Field.text("value", "Value", "", _ -> "", (variable, text) -> name.apply(variable) + "=" + text);
        return new Table<>(
                "env",
                "variable",
                List.of(new Column<>(key, true, true, ""), Column.optional(value)),
                "",
                spec -> container(spec).getEnvList(),
                (spec, all) -> container(spec).clearEnv().addAllEnv(all),
                new Flags<>(Update.REPLACE, name, (variable, _) -> variable));
    }

    private static String key(String text) {
        if (text.contains("=")) {
            throw new SyntaxFailure("a name cannot contain =");
        }
        return text.strip();
    }

    static Table<Map.Entry<String, String>> serviceLabels() {
        return labels(
                "label",
                "service label",
                spec -> spec.getAnnotations().getLabelsMap(),
                (spec, all) -> spec.getAnnotationsBuilder().clearLabels().putAllLabels(all));
    }

    static Table<Map.Entry<String, String>> containerLabels() {
        return labels(
                "container-label",
                "container label",
                spec -> container(spec).getLabelsMap(),
                (spec, all) -> container(spec).clearLabels().putAllLabels(all));
    }

    /** Labels that the cluster has set get no row. */
    private static Table<Map.Entry<String, String>> labels(
            String flag,
            String noun,
            Function<ServiceSpec, Map<String, String>> read,
            BiConsumer<ServiceSpec.Builder, Map<String, String>> write) {
        Field<Map.Entry<String, String>> key = Field.text(
                "name",
                Character.toUpperCase(noun.charAt(0)) + noun.substring(1),
                "",
                Map.Entry::getKey,
                (label, text) -> Map.entry(key(text), label.getValue()));
        Field<Map.Entry<String, String>> value =
                Field.text("value", "Value", "", Map.Entry::getValue, (label, text) -> Map.entry(label.getKey(), text));
        return new Table<>(
                flag,
                noun,
                List.of(Column.required(key), Column.optional(value)),
                Map.entry("", ""),
                spec -> new TreeMap<>(read.apply(spec))
                        .entrySet().stream()
                                .filter(label -> !isInternal(label.getKey()))
                                .toList(),
                (spec, rows) -> {
                    var all = new TreeMap<>(read.apply(spec.build()));
                    all.keySet().removeIf(name -> !isInternal(name));
                    rows.forEach(label -> all.put(label.getKey(), label.getValue()));
                    write.accept(spec, all);
                },
                new Flags<>(Update.REPLACE, Map.Entry::getKey, (label, _) -> label.getKey() + "=" + label.getValue()));
    }

    static boolean isInternal(String label) {
        return label.startsWith("com.docker.stack.");
    }

    static Table<PortConfig> ports() {
        return new Table<>(
                "publish",
                "port",
                List.of(
                        Column.optional(Field.at("published_port", Format.PORT, "published", "Published port", "any")),
                        Column.required(Field.at("target_port", Format.PORT, "target", "Container port", "")),
                        Column.optional(
                                Field.at("protocol", Format.of(Vocabulary.PORT_PROTOCOL), "protocol", "Protocol", "")),
                        Column.optional(Field.at(
                                "publish_mode", Format.of(Vocabulary.PUBLISH_MODE), "mode", "Publish mode", ""))),
                PortConfig.getDefaultInstance(),
                spec -> spec.getEndpoint().getPortsList(),
                (spec, all) -> spec.getEndpointBuilder().clearPorts().addAllPorts(all),
                new Flags<>(Update.REMOVE_AND_ADD, FlagValues::port, (port, _) -> FlagValues.port(port)));
    }

    /** A mount's options belong to its type, so the type stays. */
    static Table<Mount> mounts() {
        var types = Format.of(Vocabulary.MOUNT_TYPE);
        var offered = new Format(types.show(), types.parse(), List.of("volume", "bind", "tmpfs"));
        var access = Format.either("read and write", "read only");
        return new Table<>(
                "mount",
                "mount",
                List.of(
                        new Column<>(Field.at("type", offered, "type", "Type", ""), false, true, ""),
                        Column.optional(Field.at("source", Format.TEXT, "source", "Volume or host path", "")),
                        Column.required(Field.at("target", Format.TEXT, "target", "Path in the container", "")),
                        Column.optional(Field.at("read_only", access, "access", "Access", ""))),
                Mount.newBuilder().setType(Mount.Type.VOLUME).build(),
                spec -> container(spec).getMountsList(),
                (spec, all) -> container(spec).clearMounts().addAllMounts(all),
                new Flags<>(Update.REPLACE, Mount::getTarget, FlagValues::mount));
    }

    static Table<SecretReference> secrets() {
        Field<SecretReference> source = Field.<SecretReference>at("secret_name", Format.TEXT, "source", "Secret", "")
                .then(secret -> secret.toBuilder().clearSecretId().build());
        Field<SecretReference> target =
                Field.at("file.name", Format.TEXT, "target", "File in /run/secrets", "its name");
        UnaryOperator<SecretReference> named = secret ->
                secret.getFile().getName().isEmpty() ? target.write().apply(secret, secret.getSecretName()) : secret;
        return new Table<>(
                "secret",
                "secret",
                List.of(new Column<>(source.then(named), true, false, "secrets"), Column.optional(target.then(named))),
                SecretReference.newBuilder().setFile(FILE).build(),
                spec -> container(spec).getSecretsList(),
                (spec, all) -> container(spec).clearSecrets().addAllSecrets(all),
                new Flags<>(
                        Update.REMOVE_AND_ADD,
                        SecretReference::getSecretName,
                        (secret, _) -> FlagValues.file(secret.getSecretName(), secret.getFile())));
    }

    static Table<ConfigReference> configs() {
        Field<ConfigReference> source = Field.<ConfigReference>at("config_name", Format.TEXT, "source", "Config", "")
                .then(config -> config.toBuilder().clearConfigId().build());
        Field<ConfigReference> target = Field.at("file.name", Format.TEXT, "target", "File", "its name, in /");
        UnaryOperator<ConfigReference> named = config ->
                config.getFile().getName().isEmpty() ? target.write().apply(config, config.getConfigName()) : config;
        return new Table<>(
                "config",
                "config",
                List.of(new Column<>(source.then(named), true, false, "configs"), Column.optional(target.then(named))),
                ConfigReference.newBuilder().setFile(FILE).build(),
                spec -> container(spec).getConfigsList(),
                (spec, all) -> container(spec).clearConfigs().addAllConfigs(all),
                new Flags<>(
                        Update.REMOVE_AND_ADD,
                        ConfigReference::getConfigName,
                        (config, _) -> FlagValues.file(config.getConfigName(), config.getFile())));
    }

    /** @param names the name of a network, by its id; returns any other text as it is */
    static Table<NetworkAttachmentConfig> networks(UnaryOperator<String> names) {
        Function<NetworkAttachmentConfig, String> name = network -> names.apply(network.getTarget());
        Field<NetworkAttachmentConfig> target = Field.text(
                "name",
                "Network",
                "",
                name,
                (network, text) -> network.toBuilder().setTarget(text.strip()).build());
        return new Table<>(
                "network",
                "network",
                List.of(new Column<>(target, true, false, "networks")),
                NetworkAttachmentConfig.getDefaultInstance(),
                spec -> spec.getTask().getNetworksList(),
                (spec, all) -> spec.getTaskBuilder().clearNetworks().addAllNetworks(all),
                new Flags<>(
                        Update.REMOVE_AND_ADD, name, (network, _) -> FlagValues.network(name.apply(network), network)));
    }

    static Table<String> constraints() {
        return new Table<>(
                "constraint",
                "constraint",
                line("Constraint", "node.labels.zone==a"),
                "",
                spec -> spec.getTask().getPlacement().getConstraintsList(),
                (spec, all) -> spec.getTaskBuilder()
                        .getPlacementBuilder()
                        .clearConstraints()
                        .addAllConstraints(all),
                new Flags<>(Update.REPLACE, text -> text, (text, _) -> text));
    }

    static Table<String> preferences() {
        return new Table<>(
                "placement-pref",
                "preference",
                line("Spread evenly over", "node.labels.zone"),
                "",
                spec -> spec.getTask().getPlacement().getSpreadList(),
                (spec, all) -> spec.getTaskBuilder()
                        .getPlacementBuilder()
                        .clearSpread()
                        .addAllSpread(all),
                new Flags<>(Update.ALL, label -> "spread=" + label, (label, _) -> "spread=" + label));
    }

    private static List<Column<String>> line(String label, String example) {
        return List.of(Column.required(
                Field.text("text", label, Field.EXAMPLE + example, text -> text, (_, text) -> text.strip())));
    }
}
