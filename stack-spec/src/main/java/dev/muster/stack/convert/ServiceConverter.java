package dev.muster.stack.convert;

import dev.muster.api.Annotations;
import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.FileTarget;
import dev.muster.api.HealthConfig;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.Platform;
import dev.muster.api.RestartPolicy;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.Ulimit;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.api.text.LetterCase;
import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.Capabilities;
import dev.muster.stack.grammar.ExtraHost;
import dev.muster.stack.load.LoadContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Converts one service of a stack to its spec. Everything whose order in a file does not matter is sorted, so that
 * equivalent files give equal specs.
 */
final class ServiceConverter {

    static final String DEFAULT_NETWORK = "default";

    /** The host's own networks, which do not support aliases. */
    private static final Set<String> OF_HOST = Set.of("host", "bridge", "none", "default");

    private static final int DEFAULT_MODE = 0444;

    private final Namespace namespace;
    private final Value.Mapping stack;
    private final LoadContext context;
    private final Problems problems;
    private final DeployConverter deploys;
    private final VolumeConverter volumes;

    /** Empty for stock stack files, where dependencies have no effect. */
    private final Optional<Dependencies> dependencies;

    /** Empty for stock stack files too. */
    private final Optional<ExtraAliases> names;

    ServiceConverter(Namespace namespace, Value.Mapping stack, LoadContext context) {
        this.namespace = namespace;
        this.stack = stack;
        this.context = context;
        this.problems = context.problems();
        this.dependencies = context.dialect() == Dialect.COMPOSE
                ? Optional.of(new Dependencies(namespace, stack, context.warnings()))
                : Optional.empty();
        this.names = dependencies.map(_ -> new ExtraAliases(stack, context.warnings()));
        this.deploys = new DeployConverter(problems);
        this.volumes = new VolumeConverter(namespace, stack.part("volumes"), problems);
    }

    ServiceSpec convert(String name, Value.Mapping service) {
        Value.Mapping deploy = service.part("deploy");
        String image = context.dialect() == Dialect.COMPOSE
                ? Builds.image(namespace.scope(name), service)
                : service.text("image");
        if (image.isBlank()) {
            problems.add(
                    service.scalar("image").map(Value::at).orElse(service.at()),
                    "invalid image reference for service " + name + ": no image specified",
                    "a stack needs an image: build it first, and specify it with image:");
        }
        String lower = inLowerCase(image);
        if (!lower.equals(image)) {
            problems.add(
                    service.scalar("image").map(Value::at).orElse(service.at()),
                    "service " + name + ": image " + image + ": a repository name must be lowercase",
                    "write " + lower);
        }
        Annotations.Builder annotations = Annotations.newBuilder()
                .setName(namespace.scope(name))
                .putAllLabels(namespace.labels(deploy))
                .putLabels(Namespace.IMAGE_LABEL, image);
        ServiceSpec.Builder spec = ServiceSpec.newBuilder().setAnnotations(annotations);
        deploys.mode(name, deploy, spec);
        deploys.update(name, deploy.mapping("update_config")).ifPresent(spec::setUpdate);
        deploys.update(name, deploy.mapping("rollback_config")).ifPresent(spec::setRollback);
        spec.setEndpoint(deploys.endpoint(name, service, deploy));
        TaskSpec.Builder task = TaskSpec.newBuilder().setContainer(container(name, service, image));
        deploys.resources(name, deploy).ifPresent(task::setResources);
        deploys.restart(name, service, deploy).ifPresent(task::setRestart);
        deploys.placement(name, deploy).ifPresent(task::setPlacement);
        dependencies.ifPresent(all -> {
            spec.addAllDependencies(all.of(name));
            compose(service, deploy, all.isToComplete(name), task);
            new DeviceConverter(name, problems).put(service, task);
        });
        task.addAllNetworks(networks(name, service));
        service.mapping("logging")
                .ifPresent(logging -> task.setLogDriver(Driver.newBuilder()
                        .setName(logging.text("driver"))
                        .putAllOptions(logging.part("options").texts())));
        spec.setTask(task);
        if (context.dialect() == Dialect.COMPOSE) {
            new NetworkModes(context).put(name, service, spec);
        }
        return spec.build();
    }

    /** Applies the keys that stock stack files interpret differently or ignore. */
    private static void compose(
            Value.Mapping service, Value.Mapping deploy, boolean toComplete, TaskSpec.Builder task) {
        if (deploy.mapping("restart_policy").isEmpty()) {
            if (service.text("restart").equals("no")) {
                task.setRestart(RestartPolicy.newBuilder().setCondition(RestartPolicy.Condition.NONE));
            } else if (service.text("restart").isEmpty() && toComplete) {
                task.setRestart(RestartPolicy.newBuilder().setCondition(RestartPolicy.Condition.ON_FAILURE));
            }
        }
        service.scalar("platform").map(Value.Scalar::text).ifPresent(platform -> {
            Platform parsed = Architectures.parse(platform);
            // Nodes do not describe their variant.
            task.getPlacementBuilder()
                    .addPlatforms(parsed.toBuilder()
                            .setArchitecture(parsed.getArchitecture().split("/", 2)[0]));
        });
    }

    private ContainerSpec container(String name, Value.Mapping service, String image) {
        ContainerSpec.Builder container = ContainerSpec.newBuilder()
                .setImage(ImageReference.familiar(image))
                .putAllLabels(namespace.labels(service))
                .addAllCommand(texts(service, "entrypoint"))
                .addAllArgs(texts(service, "command"))
                .setHostname(service.text("hostname"))
                .addAllEnv(environment(service))
                .setDir(service.text("working_dir"))
                .setUser(service.text("user"))
                .addAllGroups(texts(service, "group_add"))
                .setStopSignal(service.text("stop_signal"))
                .setTty(service.flag("tty"))
                .setOpenStdin(service.flag("stdin_open"))
                .setReadOnly(service.flag("read_only"))
                .setIsolation(LetterCase.lower(service.text("isolation")))
                .putAllSysctls(service.part("sysctls").texts())
                .addAllHosts(hosts(service))
                .addAllUlimits(ulimits(service));
        Capabilities.of(texts(service, "cap_add"), texts(service, "cap_drop")).put(container);
        service.scalar("init").ifPresent(init -> container.setInit(service.flag("init")));
        service.scalar("oom_score_adj").flatMap(Value.Scalar::integer).ifPresent(container::setOomScoreAdj);
        DeployConverter.duration(service, "stop_grace_period").ifPresent(container::setStopGracePeriod);
        service.mapping("healthcheck").ifPresent(health -> container.setHealthcheck(health(name, health)));
        dns(service).ifPresent(container::setDns);
        service.items("volumes")
                .forEach(volume -> volumes.mount(name, (Value.Mapping) volume).ifPresent(container::addMounts));
        for (Value mount : service.items("tmpfs")) {
            TmpfsOption.mount((Value.Scalar) mount, name, problems).ifPresent(container::addMounts);
        }
        if (dependencies.isPresent()) {
            new ComposeContainer(context).put(name, service, container);
        }
        container.addAllSecrets(secrets(name, service));
        List<ConfigReference> configs = new ArrayList<>(configs(name, service));
        new CredentialSpecs(namespace, stack, problems)
                .convert(name, service, configs)
                .ifPresent(spec -> container.getPrivilegesBuilder().mergeFrom(spec));
        configs.sort(Comparator.comparing(ConfigReference::getConfigName));
        return container.addAllConfigs(configs).build();
    }

    /** The image with its repository in lower case, as registries require. The tag and the digest stay unchanged. */
    private static String inLowerCase(String image) {
        int path = image.indexOf('/') + 1;
        int digest = image.indexOf('@') < 0 ? image.length() : image.indexOf('@');
        int colon = image.substring(0, digest).lastIndexOf(':');
        int end = colon > path ? colon : digest;
        boolean upper = path < end && image.substring(path, end).chars().anyMatch(Character::isUpperCase);
        return upper ? LetterCase.lower(image.substring(0, end)) + image.substring(end) : image;
    }

    static List<String> texts(Value.Mapping mapping, String key) {
        return mapping.items(key).stream()
                .map(item -> ((Value.Scalar) item).text())
                .toList();
    }

    static List<String> environment(Value.Mapping service) {
        Value.Mapping variables = service.part("environment");
        return variables.fields().entrySet().stream()
                .map(entry -> entry.getValue().value().isNull()
                        ? entry.getKey()
                        : entry.getKey() + "=" + variables.text(entry.getKey()))
                .sorted()
                .toList();
    }

    private static List<String> hosts(Value.Mapping service) {
        return texts(service, "extra_hosts").stream()
                .map(entry -> ExtraHost.parse(entry).line())
                .sorted()
                .toList();
    }

    private static List<Ulimit> ulimits(Value.Mapping service) {
        Value.Mapping limits = service.part("ulimits");
        return limits.fields().keySet().stream()
                .sorted()
                .map(name -> ulimit(name, limits))
                .toList();
    }

    private static Ulimit ulimit(String name, Value.Mapping limits) {
        Optional<Value.Mapping> pair = limits.mapping(name);
        Optional<Value.Scalar> both = limits.scalar(name);
        Optional<Value.Scalar> soft = pair.map(some -> some.scalar("soft")).orElse(both);
        Optional<Value.Scalar> hard = pair.map(some -> some.scalar("hard")).orElse(both);
        return Ulimit.newBuilder()
                .setName(name)
                .setSoft(soft.flatMap(Value.Scalar::integer).orElse(0L))
                .setHard(hard.flatMap(Value.Scalar::integer).orElse(0L))
                .build();
    }

    private HealthConfig health(String service, Value.Mapping written) {
        HealthConfig.Builder health = HealthConfig.newBuilder();
        List<String> test = texts(written, "test");
        if (written.flag("disable")) {
            if (!test.isEmpty()) {
                String message = "service " + service + ": test and disable can't be set at the same time";
                problems.add(written.keyAt("disable"), message);
            }
            return health.addTest("NONE").build();
        }
        health.addAllTest(test);
        DeployConverter.duration(written, "interval").ifPresent(health::setInterval);
        DeployConverter.duration(written, "timeout").ifPresent(health::setTimeout);
        DeployConverter.duration(written, "start_period").ifPresent(health::setStartPeriod);
        DeployConverter.duration(written, "start_interval").ifPresent(health::setStartInterval);
        Optional<Value.Scalar> retries = written.scalar("retries");
        if (retries.isPresent()) {
            Value.Scalar given = retries.get();
            long number = given.integer().orElse(-1L);
            if (number >= 0 && number <= Integer.MAX_VALUE) {
                health.setRetries((int) number);
            } else {
                problems.add(given.at(), "service " + service + ": retries: invalid value " + given.text());
            }
        }
        return health.build();
    }

    private static Optional<DnsConfig> dns(Value.Mapping service) {
        List<String> servers = texts(service, "dns");
        List<String> search = texts(service, "dns_search");
        List<String> options = texts(service, "dns_opt");
        if (servers.isEmpty() && search.isEmpty() && options.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(DnsConfig.newBuilder()
                .addAllNameservers(servers)
                .addAllSearch(search)
                .addAllOptions(options)
                .build());
    }

    private List<NetworkAttachmentConfig> networks(String name, Value.Mapping service) {
        Map<String, Value.Field> wanted = service.mapping("networks")
                .map(Value.Mapping::fields)
                .filter(fields -> !fields.isEmpty())
                .orElse(Map.of(DEFAULT_NETWORK, new Value.Field(service.at(), Value.Scalar.ofNull(service.at()))));
        List<NetworkAttachmentConfig> networks = new ArrayList<>();
        wanted.forEach((network, field) -> {
            Optional<Value.Mapping> entry = entry("networks", network);
            if (entry.isEmpty() && !network.equals(DEFAULT_NETWORK)) {
                undefined(name, "network", network, field);
                return;
            }
            String target = entry.map(some -> namespace.nameOf(network, some)).orElse(namespace.scope(network));
            Value.Mapping attachment =
                    field.value() instanceof Value.Mapping some ? some : Value.Mapping.empty(field.key());
            NetworkAttachmentConfig.Builder config = NetworkAttachmentConfig.newBuilder()
                    .setTarget(target)
                    .addAllAliases(texts(attachment, "aliases"))
                    .putAllDriverOpts(attachment.part("driver_opts").texts());
            if (!OF_HOST.contains(target)) {
                config.addAliases(name);
                for (String further : names.map(all -> all.of(name, network)).orElse(List.of())) {
                    if (!config.getAliasesList().contains(further)) {
                        config.addAliases(further);
                    }
                }
            }
            networks.add(config.build());
        });
        networks.sort(Comparator.comparing(NetworkAttachmentConfig::getTarget));
        return networks;
    }

    private void undefined(String service, String kind, String name, Value.Field field) {
        String message = "service " + service + ": undefined " + kind + " \"" + name + "\"";
        problems.add(field.key(), message, "define it in the top-level " + kind + "s section");
    }

    private Optional<Value.Mapping> entry(String section, String name) {
        return stack.part(section).mapping(name);
    }

    private List<SecretReference> secrets(String service, Value.Mapping definition) {
        List<SecretReference> references = references(
                service,
                definition,
                "secret",
                (name, file) -> SecretReference.newBuilder()
                        .setSecretName(name)
                        .setFile(file)
                        .build());
        references.sort(Comparator.comparing(SecretReference::getSecretName));
        return references;
    }

    private List<ConfigReference> configs(String service, Value.Mapping definition) {
        return references(
                service,
                definition,
                "config",
                (name, file) -> ConfigReference.newBuilder()
                        .setConfigName(name)
                        .setFile(file)
                        .build());
    }

    private <R> List<R> references(
            String service, Value.Mapping definition, String kind, BiFunction<String, FileTarget, R> reference) {
        List<R> references = new ArrayList<>();
        for (Value item : definition.items(kind + "s")) {
            Value.Mapping written = (Value.Mapping) item;
            String source = written.text("source");
            Optional<Value.Mapping> entry = entry(kind + "s", source);
            if (entry.isEmpty()) {
                undefined(service, kind, source, new Value.Field(written.at(), written));
                continue;
            }
            references.add(reference.apply(namespace.nameOf(source, entry.get()), file(service, written)));
        }
        return references;
    }

    private FileTarget file(String service, Value.Mapping written) {
        long mode = DEFAULT_MODE;
        Optional<Value.Scalar> given = written.scalar("mode");
        if (given.isPresent()) {
            mode = given.get()
                    .integer()
                    .filter(bits -> bits >= 0 && bits <= 07777)
                    .orElseGet(() -> {
                        String message = "service " + service + ": invalid mode "
                                + given.get().text();
                        problems.add(given.get().at(), message, "expected an octal number such as 0440");
                        return (long) DEFAULT_MODE;
                    });
        }
        return FileTarget.newBuilder()
                .setName(written.text("target").isEmpty() ? written.text("source") : written.text("target"))
                .setUid(written.text("uid").isEmpty() ? "0" : written.text("uid"))
                .setGid(written.text("gid").isEmpty() ? "0" : written.text("gid"))
                .setMode((int) mode)
                .build();
    }
}
