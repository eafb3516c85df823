package dev.muster.api.check;

import com.google.protobuf.Duration;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Dependency;
import dev.muster.api.Driver;
import dev.muster.api.EndpointSpec;
import dev.muster.api.GenericResource;
import dev.muster.api.Names;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.NameRules;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.log.LogSettings;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.service.Replicas;
import dev.muster.api.template.Expansion;
import dev.muster.api.template.Placeholders;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks a service spec in isolation, with swarm's error messages. Looks at no other object. Pure. */
public final class ServiceSpecCheck {
    private static final long MIN_NANO_CPUS = 1_000_000;
    private static final int NANO_DIGITS = 9;
    private static final long MIN_MEMORY_BYTES = 4L << 20;
    private static final int MAX_PORT = 65535;

    /**
     * The longest duration that Docker's clients can express in nanoseconds. Times that overflow the calendar would
     * stop the managers' loops.
     */
    private static final long MAX_SECONDS = Long.MAX_VALUE / 1_000_000_000;

    private ServiceSpecCheck() {}

    /** Checks the spec of a new service. */
    public static void check(ServiceSpec spec) {
        checkChange(spec, Optional.empty());
    }

    /**
     * Checks the spec of a new or changed service.
     *
     * @param stored the current spec; empty if the service is new. An unchanged container spec was already accepted,
     *     possibly by an earlier version, so the service can still be scaled
     */
    public static void checkChange(ServiceSpec spec, Optional<ServiceSpec> stored) {
        Names.problemOfService(Names.of(spec)).ifPresent(problem -> {
            throw SpecFailure.invalid(problem);
        });
        task(spec.getTask());
        var container = spec.getTask().getContainer();
        if (stored.map(before -> before.getTask().getContainer())
                .filter(before -> withoutCredentials(before).equals(withoutCredentials(container)))
                .isEmpty()) {
            ContainerSpecCheck.check(container);
        }
        mode(spec);
        if (spec.hasUpdate()) {
            update(spec.getUpdate());
        }
        if (spec.hasRollback()) {
            update(spec.getRollback());
        }
        endpoint(spec.getEndpoint());
        dependencies(spec);
    }

    /**
     * The problems of {@link NameRules}, with the hostname of a sample task. A template that cannot be expanded is
     * reported by other checks.
     */
    public static List<String> problemsOfNames(ServiceSpec spec) {
        var container = spec.getTask().getContainer().toBuilder();
        var values = Placeholders.example(Names.of(spec), spec.getAnnotations().getLabelsMap());
        try {
            container.setHostname(Expansion.text(container.getHostname(), values));
        } catch (TemplateFailure _) {
            container.clearHostname();
        }
        return NameRules.problems(container.build(), spec.getTask().getNetworksList());
    }

    /** Credentials are never shown, so a client that sends a spec back does not have them. */
    public static ContainerSpec withoutCredentials(ContainerSpec container) {
        return container.toBuilder().clearPull().build();
    }

    private static void task(TaskSpec task) {
        if (!task.hasContainer()) {
            throw SpecFailure.invalid("TaskSpec: missing runtime");
        }
        resources(task.getResources());
        devices(task.getContainer());
        notNegative(task.getRestart().getDelay(), "restart-delay");
        notNegative(task.getRestart().getWindow(), "restart-window");
        notEndless(task.getContainer().getStopGracePeriod(), "stop-grace-period");
        task.getPlacement().getConstraintsList().forEach(ConstraintSyntax::check);
        log(task.getLogDriver());
        var networks = new HashSet<String>();
        for (var network : task.getNetworksList()) {
            if (network.getTarget().isEmpty()) {
                throw SpecFailure.invalid("a network attachment must specify a network");
            }
            AttachmentCheck.except(network, Set.of(), "is for stand-alone containers, not for services")
                    .or(() -> AttachmentCheck.problem(network))
                    .ifPresent(problem -> {
                        throw SpecFailure.invalid(problem);
                    });
            if (!networks.add(network.getTarget())) {
                throw SpecFailure.invalid("network " + network.getTarget() + " is attached twice");
            }
        }
    }

    /** Also checks the cluster's default log driver, which applies if a service names none. */
    public static void log(Driver driver) {
        switch (LogSettings.of(driver)) {
            case LogSettings.Invalid(var problem) -> throw SpecFailure.invalid(problem);
            case LogSettings.InFiles _, LogSettings.Discarded _ -> {}
        }
    }

    private static void devices(ContainerSpec container) {
        if (container.getDeviceRequestsList().stream().anyMatch(request -> request.getCount() > 0)) {
            throw SpecFailure.invalid("a service's DeviceRequests cannot have a count: reserve the generic resource "
                    + DeviceNames.reservation(DeviceNames.GPU, 1).getKind() + " instead");
        }
    }

    private static void resources(ResourceRequirements resources) {
        cpus(resources.getLimits().getNanoCpus());
        memory(resources.getLimits().getMemoryBytes());
        cpus(resources.getReservations().getNanoCpus());
        memory(resources.getReservations().getMemoryBytes());
        if (resources.getLimits().getPids() < 0) {
            throw SpecFailure.invalid(
                    "invalid pids limit " + resources.getLimits().getPids() + ": Must not be negative");
        }
        var named = new HashSet<GenericResource>();
        for (var generic : resources.getReservations().getGenericList()) {
            if (generic.getNamed().isEmpty() ? generic.getDiscrete() <= 0 : !named.add(generic)) {
                throw SpecFailure.invalid("invalid generic resource '" + generic.getKind()
                        + "': request a number greater than zero, or each name only once");
            }
        }
    }

    private static void cpus(long nanoCpus) {
        if (nanoCpus != 0 && nanoCpus < MIN_NANO_CPUS) {
            throw SpecFailure.invalid(
                    "invalid cpu value " + cores(nanoCpus) + ": Must be at least " + cores(MIN_NANO_CPUS));
        }
    }

    private static String cores(long nanoCpus) {
        return BigDecimal.valueOf(nanoCpus, NANO_DIGITS).stripTrailingZeros().toPlainString();
    }

    private static void memory(long bytes) {
        if (bytes != 0 && bytes < MIN_MEMORY_BYTES) {
            throw SpecFailure.invalid("invalid memory value " + bytes + ": Must be at least 4MiB");
        }
    }

    private static void mode(ServiceSpec spec) {
        switch (spec.getModeCase()) {
            case REPLICATED -> {
                if (Replicas.of(spec) < 0) {
                    throw SpecFailure.invalid("Number of replicas must be non-negative");
                }
            }
            case REPLICATED_JOB -> {
                if (Replicas.maxConcurrent(spec.getReplicatedJob()) < 0) {
                    throw SpecFailure.invalid("Maximum concurrent jobs must not be negative");
                }
                if (Replicas.totalCompletions(spec.getReplicatedJob()) < 0) {
                    throw SpecFailure.invalid("Total completed jobs must not be negative");
                }
                job(spec);
            }
            case GLOBAL_JOB -> job(spec);
            // An unset mode means replicated with one replica.
            case GLOBAL, MODE_NOT_SET -> {}
        }
    }

    private static void job(ServiceSpec spec) {
        if (spec.hasUpdate() || spec.hasRollback()) {
            throw SpecFailure.invalid("Jobs may not have an update config");
        }
    }

    private static void update(UpdateConfig update) {
        notNegative(update.getDelay(), "update-delay");
        notNegative(update.getMonitor(), "update-monitor");
        // Written this way so that NaN is refused too.
        if (!(update.getMaxFailureRatio() >= 0 && update.getMaxFailureRatio() <= 1)) {
            throw SpecFailure.invalid("TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1");
        }
    }

    private static void notNegative(Duration duration, String what) {
        if (duration.getSeconds() < 0 || duration.getNanos() < 0) {
            throw SpecFailure.invalid("TaskSpec: " + what + " cannot be negative");
        }
        notEndless(duration, what);
    }

    private static void notEndless(Duration duration, String what) {
        if (duration.getSeconds() > MAX_SECONDS) {
            throw SpecFailure.invalid("TaskSpec: " + what + " cannot be longer than 292 years");
        }
    }

    private record Published(int port, PortProtocol protocol) {}

    private static void endpoint(EndpointSpec endpoint) {
        Set<Published> seen = new HashSet<>();
        for (var port : endpoint.getPortsList()) {
            port(port);
            if (endpoint.getMode() == EndpointSpec.Mode.DNSRR && PortAddresses.isIngress(port)) {
                throw SpecFailure.invalid(
                        "EndpointSpec: port published with ingress mode can't be used with dnsrr mode");
            }
            // An unset published port is assigned later and conflicts with nothing.
            if (port.getPublishedPort() != 0 && !seen.add(new Published(port.getPublishedPort(), port.getProtocol()))) {
                throw SpecFailure.invalid("EndpointSpec: duplicate published ports provided");
            }
        }
    }

    private static void port(PortConfig port) {
        if (port.getTargetPort() == 0) {
            throw SpecFailure.invalid("EndpointSpec: a published port needs a target port");
        }
        if (!isPort(port.getTargetPort()) || !(port.getPublishedPort() == 0 || isPort(port.getPublishedPort()))) {
            throw SpecFailure.invalid("EndpointSpec: ports are numbers from 1 to " + MAX_PORT);
        }
        if (port.getLastPublishedPort() != 0) {
            throw SpecFailure.invalid("EndpointSpec: only a stand-alone container can use one port from a range");
        }
        PortAddresses.problem(port.getHostIp()).ifPresent(problem -> {
            throw SpecFailure.invalid("EndpointSpec: " + problem);
        });
        if (port.getPreferLocal() && port.getPublishMode() == PublishMode.PUBLISH_HOST) {
            throw SpecFailure.invalid("EndpointSpec: a port in host mode is always local: remove prefer=local");
        }
    }

    private static boolean isPort(int port) {
        return port > 0 && port <= MAX_PORT;
    }

    private static void dependencies(ServiceSpec spec) {
        var seen = new HashSet<String>();
        for (var dependency : spec.getDependenciesList()) {
            var name = dependency.getService();
            Names.problemOfService(name).ifPresent(problem -> {
                throw SpecFailure.invalid("the service waits for \"" + name + "\": " + problem);
            });
            if (!seen.add(Names.key(name))) {
                throw SpecFailure.invalid("the service waits for " + name + " twice: list it only once");
            }
            if (dependency.getCondition() == Dependency.Condition.UNRECOGNIZED) {
                throw SpecFailure.invalid(
                        "the service waits for " + name + " with a condition that this manager does not support");
            }
        }
    }

    /** Checks what a service in the network host, bridge or none cannot have. */
    public static void predefinedNetworks(ServiceSpec spec) {
        PredefinedNetwork.problem(
                        spec.getTask().getNetworksList(), spec.getTask().getContainer())
                .ifPresent(problem -> {
                    throw SpecFailure.invalid(problem);
                });
        var used = PredefinedNetwork.of(spec);
        for (var port : spec.getEndpoint().getPortsList()) {
            if (used.contains(PredefinedNetwork.NONE)) {
                throw SpecFailure.invalid("a service in the none network cannot publish ports");
            }
            if (used.contains(PredefinedNetwork.HOST) && !port.getHostIp().isEmpty()) {
                throw SpecFailure.invalid("a service in the host network chooses its own addresses: remove "
                        + port.getHostIp() + " from its port");
            }
            if (used.contains(PredefinedNetwork.HOST)
                    && (port.getPublishMode() != PublishMode.PUBLISH_HOST
                            || (port.getPublishedPort() != 0 && port.getPublishedPort() != port.getTargetPort()))) {
                throw SpecFailure.invalid(
                        "a service in the host network listens directly on port " + port.getTargetPort()
                                + " of its host: use mode=host with the same number, or remove the port");
            }
        }
    }
}
