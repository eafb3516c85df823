package dev.muster.cli.service;

import dev.muster.api.Annotations;
import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.CredentialSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.EndpointSpec;
import dev.muster.api.HealthConfig;
import dev.muster.api.Limits;
import dev.muster.api.Placement;
import dev.muster.api.Privileges;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.Resources;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.value.EnvFile;
import dev.muster.cli.value.FileOption;
import dev.muster.cli.value.MountOption;
import dev.muster.cli.value.NetworkOption;
import dev.muster.cli.value.Pairs;
import dev.muster.cli.value.PublishOption;
import dev.muster.stack.grammar.Capabilities;
import dev.muster.stack.grammar.ServiceMode;
import dev.muster.stack.grammar.Vocabulary;
import java.util.Optional;

/** The spec that the flags and arguments of {@code service create} describe. */
record SpecFromFlags(Arguments flags, Console console) {

    ServiceSpec build() {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder()
                        .setName(flags.text("name"))
                        .putAllLabels(Pairs.map(flags.list("label"))));
        ReleaseFlags.apply(flags, spec);
        mode(spec);

        SpecParts.updates(flags, spec);
        EndpointSpec.Builder endpoint = EndpointSpec.newBuilder().setMode(SpecParts.endpointMode(flags));
        endpoint.addAllPorts(PublishOption.parseAll(flags.list("publish")));
        spec.setEndpoint(endpoint).setTask(task());
        ServiceHooks.apply(flags, spec);
        ServiceRequirements.put(flags, spec);
        return spec.build();
    }

    private void mode(ServiceSpec.Builder spec) {
        ServiceMode mode =
                SpecParts.word(flags, "mode", Vocabulary.SERVICE_MODE).orElse(ServiceMode.REPLICATED);
        if (!mode.isReplicated() && flags.has("replicas")) {
            throw new CommandFailure("replicas can only be used with replicated or replicated-job mode");
        }
        if (!mode.isReplicated() && flags.number("replicas-max-per-node") > 0) {
            throw new CommandFailure("replicas-max-per-node can only be used with replicated or replicated-job mode");
        }
        if (mode != ServiceMode.REPLICATED_JOB && flags.has("max-concurrent")) {
            throw new CommandFailure("max-concurrent can only be used with replicated-job mode");
        }
        mode.put(spec, flags.findNumber("replicas"), flags.findNumber("max-concurrent"));
    }

    private TaskSpec task() {
        TaskSpec.Builder task = TaskSpec.newBuilder()
                .setContainer(container())
                .setResources(ResourceRequirements.newBuilder()
                        .setLimits(Limits.newBuilder()
                                .setNanoCpus(flags.nanoCpus("limit-cpu"))
                                .setMemoryBytes(flags.bytes("limit-memory"))
                                .setPids(flags.number("limit-pids")))
                        .setReservations(Resources.newBuilder()
                                .setNanoCpus(flags.nanoCpus("reserve-cpu"))
                                .setMemoryBytes(flags.bytes("reserve-memory"))
                                .addAllGeneric(flags.list("generic-resource", Pairs::genericResource))))
                .setPlacement(Placement.newBuilder()
                        .addAllConstraints(flags.list("constraint"))
                        .addAllSpread(flags.list("placement-pref", Pairs::spread))
                        .setMaxReplicas(flags.number("replicas-max-per-node")));
        flags.list("network").forEach(network -> task.addNetworks(NetworkOption.parse(network)));
        if (SpecParts.hasRestartFlags(flags)) {
            task.setRestart(SpecParts.restart(flags, SpecParts.defaultRestart()));
        }
        logDriver(flags).ifPresent(task::setLogDriver);
        return task.build();
    }

    static Optional<Driver> logDriver(Arguments flags) {
        if (flags.text("log-driver").isEmpty()) {
            if (flags.has("log-opt")) {
                throw new CommandFailure("--log-opt needs --log-driver");
            }
            return Optional.empty();
        }
        return Optional.of(Driver.newBuilder()
                .setName(flags.text("log-driver"))
                .putAllOptions(Pairs.map(flags.list("log-opt")))
                .build());
    }

    private ContainerSpec container() {
        ContainerSpec.Builder container = ContainerSpec.newBuilder()
                .setImage(ImageReference.familiar(flags.first()))
                .addAllArgs(flags.rest().subList(1, flags.rest().size()))
                .addAllCommand(SpecParts.words(flags, "entrypoint"))
                .putAllLabels(Pairs.map(flags.list("container-label")))
                .addAllEnv(Pairs.lastOfEachKey(EnvFile.variables(flags.list("env-file"), flags.list("env"), console)))
                .setDir(flags.text("workdir"))
                .setUser(flags.text("user"))
                .addAllGroups(flags.list("group"))
                .setHostname(flags.text("hostname"))
                .setInit(flags.is("init"))
                .setTty(flags.is("tty"))
                .setReadOnly(flags.is("read-only"))
                .setIsolation(flags.text("isolation"))
                .setStopSignal(flags.text("stop-signal"))
                .setOomScoreAdj(flags.number("oom-score-adj"))
                .putAllSysctls(Pairs.map(flags.list("sysctl")))
                .addAllUlimits(flags.list("ulimit", Pairs::ulimit))
                .addAllHosts(flags.list("host", Pairs::host))
                .addAllMounts(flags.list("mount", MountOption::parse));
        Capabilities.of(flags.list("cap-add"), flags.list("cap-drop")).put(container);
        flags.findDuration("stop-grace-period").ifPresent(container::setStopGracePeriod);
        if (SpecParts.hasHealthFlags(flags)) {
            container.setHealthcheck(SpecParts.health(flags, HealthConfig.getDefaultInstance()));
        }
        if (flags.hasAny("dns", "dns-search", "dns-option")) {
            container.setDns(DnsConfig.newBuilder()
                    .addAllNameservers(flags.list("dns"))
                    .addAllSearch(flags.list("dns-search"))
                    .addAllOptions(flags.list("dns-option")));
        }
        files(container);
        return container.build();
    }

    private void files(ContainerSpec.Builder container) {
        flags.list("secret", FileOption::parse).forEach(option -> container.addSecrets(secret(option)));
        flags.list("config", FileOption::parse).forEach(option -> container.addConfigs(config(option)));
        if (flags.has("credential-spec")) {
            CredentialSpec credentials = Pairs.credentialSpec(flags.text("credential-spec"));
            container.setPrivileges(Privileges.newBuilder().setCredentialSpec(credentials));
            if (!credentials.getConfig().isEmpty()) {
                container.addConfigs(ConfigReference.newBuilder().setConfigName(credentials.getConfig()));
            }
        }
    }

    static SecretReference secret(FileOption option) {
        return SecretReference.newBuilder()
                .setSecretName(option.source())
                .setFile(option.file())
                .build();
    }

    static ConfigReference config(FileOption option) {
        return ConfigReference.newBuilder()
                .setConfigName(option.source())
                .setFile(option.file())
                .build();
    }
}
