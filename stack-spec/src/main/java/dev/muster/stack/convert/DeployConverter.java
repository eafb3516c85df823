package dev.muster.stack.convert;

import com.google.protobuf.Duration;
import dev.muster.api.Durations;
import dev.muster.api.EndpointSpec;
import dev.muster.api.GenericResource;
import dev.muster.api.Limits;
import dev.muster.api.Placement;
import dev.muster.api.PortConfig;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.Resources;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.check.ConstraintSyntax;
import dev.muster.api.check.SpecFailure;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.GoDuration;
import dev.muster.stack.grammar.NanoCpus;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.grammar.ServiceMode;
import dev.muster.stack.grammar.Vocabulary;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Converts a service's {@code deploy} section and its ports, and {@code restart} if deploy has no restart policy. */
record DeployConverter(Problems problems) {
    void mode(String service, Value.Mapping deploy, ServiceSpec.Builder spec) {
        Optional<Long> replicas = count(deploy, "replicas", service);
        ServiceMode mode =
                word(service, deploy, "mode", "mode", Vocabulary.SERVICE_MODE).orElse(ServiceMode.REPLICATED);
        if (!mode.isReplicated() && deploy.find("replicas").isPresent()) {
            String message =
                    "service " + service + ": replicas can only be used with replicated or replicated-job mode";
            problems.add(deploy.keyAt("replicas"), message);
        }
        mode.put(spec, replicas, Optional.empty());
    }

    Optional<UpdateConfig> update(String service, Optional<Value.Mapping> section) {
        return section.map(update -> {
            UpdateConfig.Builder config = UpdateConfig.newBuilder()
                    .setParallelism(count(update, "parallelism", service).orElse(1L));
            duration(update, "delay").ifPresent(config::setDelay);
            duration(update, "monitor").ifPresent(config::setMonitor);
            update.scalar("max_failure_ratio")
                    .flatMap(Value.Scalar::number)
                    .ifPresent(ratio -> config.setMaxFailureRatio(ratio.floatValue()));
            word(service, update, "order", "order", Vocabulary.UPDATE_ORDER).ifPresent(config::setOrder);
            word(service, update, "failure_action", "failure_action", Vocabulary.FAILURE_ACTION)
                    .ifPresent(config::setFailureAction);
            return config.build();
        });
    }

    EndpointSpec endpoint(String service, Value.Mapping definition, Value.Mapping deploy) {
        EndpointSpec.Builder endpoint = EndpointSpec.newBuilder();
        word(service, deploy, "endpoint_mode", "endpoint_mode", Vocabulary.ENDPOINT_MODE)
                .ifPresent(endpoint::setMode);
        definition.items("ports").stream()
                .map(port -> port(service, (Value.Mapping) port))
                .sorted(Comparator.comparingInt(PortConfig::getPublishedPort))
                .forEach(endpoint::addPorts);
        return endpoint.build();
    }

    private PortConfig port(String service, Value.Mapping written) {
        PortConfig.Builder port = PortConfig.newBuilder();
        if (written.find("target").isEmpty()) {
            problems.add(written.at(), "service " + service + ": a port needs a target");
        }
        number(written, "target", service, 65_535).ifPresent(target -> port.setTargetPort(target.intValue()));
        number(written, "published", service, 65_535)
                .ifPresent(published -> port.setPublishedPort(published.intValue()));
        word(service, written, "protocol", "port protocol", Vocabulary.PORT_PROTOCOL)
                .ifPresent(port::setProtocol);
        word(service, written, "mode", "port mode", Vocabulary.PUBLISH_MODE).ifPresent(port::setPublishMode);
        written.scalar("prefer").ifPresent(word -> {
            try {
                port.setPreferLocal(PortSpec.prefersLocal(word.text()));
            } catch (SyntaxFailure failure) {
                problems.add(word.at(), "service " + service + ": " + failure.getMessage());
            }
        });
        port.setHostIp(PortAddresses.normal(written.text("host_ip")));
        PortAddresses.problem(port.getHostIp())
                .ifPresent(problem -> problems.add(written.at(), "service " + service + ": " + problem));
        return port.build();
    }

    Optional<RestartPolicy> restart(String service, Value.Mapping definition, Value.Mapping deploy) {
        Optional<Value.Mapping> policy = deploy.mapping("restart_policy");
        if (policy.isEmpty()) {
            return definition.scalar("restart").flatMap(word -> restartWord(service, word));
        }
        Value.Mapping written = policy.get();
        RestartPolicy.Builder restart = RestartPolicy.newBuilder();
        word(service, written, "condition", "restart condition", Vocabulary.RESTART_CONDITION)
                .ifPresent(restart::setCondition);
        duration(written, "delay").ifPresent(restart::setDelay);
        duration(written, "window").ifPresent(restart::setWindow);
        count(written, "max_attempts", service).ifPresent(restart::setMaxAttempts);
        return Optional.of(restart.build());
    }

    private Optional<RestartPolicy> restartWord(String service, Value.Scalar word) {
        String text = word.text();
        String name = text.contains(":") ? text.substring(0, text.indexOf(':')) : text;
        String attempts = text.contains(":") ? text.substring(text.indexOf(':') + 1) : "";
        RestartPolicy.Builder policy = RestartPolicy.newBuilder();
        switch (name) {
            case "", "no" -> {
                return Optional.empty();
            }
            case "always", "unless-stopped" -> policy.setCondition(RestartPolicy.Condition.ANY);
            case "on-failure" -> policy.setCondition(RestartPolicy.Condition.ON_FAILURE);
            default ->
                refuse(
                        word,
                        service,
                        "invalid restart policy: unknown policy '" + name
                                + "' (must be one of 'no', 'always', 'on-failure', or 'unless-stopped')",
                        "");
        }
        if (!attempts.isEmpty()) {
            if (!name.equals("on-failure")) {
                String message = "invalid restart policy: maximum retry count can only be used with 'on-failure'";
                refuse(word, service, message, "");
            } else if (attempts.matches("[0-9]{1,9}")) {
                policy.setMaxAttempts(Long.parseLong(attempts));
            } else {
                refuse(word, service, "invalid restart policy: maximum retry count must be an integer", "");
            }
        }
        return Optional.of(policy.build());
    }

    Optional<Placement> placement(String service, Value.Mapping deploy) {
        return deploy.mapping("placement").map(written -> {
            Placement.Builder placement = Placement.newBuilder();
            written.items("constraints").forEach(item -> {
                Value.Scalar constraint = (Value.Scalar) item;
                if (!constraint.text().contains("==") && !constraint.text().contains("!=")) {
                    String message = "constraint \"" + constraint.text() + "\" has neither == nor !=";
                    refuse(constraint, service, message, "such as node.labels.type == database");
                } else {
                    try {
                        ConstraintSyntax.check(constraint.text());
                    } catch (SpecFailure failure) {
                        refuse(constraint, service, failure.text(), "");
                    }
                }
                placement.addConstraints(constraint.text());
            });
            written.items("preferences").forEach(item -> placement.addSpread(((Value.Mapping) item).text("spread")));
            count(written, "max_replicas_per_node", service).ifPresent(placement::setMaxReplicas);
            return placement.build();
        });
    }

    Optional<ResourceRequirements> resources(String service, Value.Mapping deploy) {
        return deploy.mapping("resources").map(written -> {
            ResourceRequirements.Builder resources = ResourceRequirements.newBuilder();
            written.mapping("limits").ifPresent(section -> {
                Limits.Builder limits = Limits.newBuilder();
                amounts(service, section, limits::setNanoCpus, limits::setMemoryBytes);
                count(section, "pids", service).ifPresent(limits::setPids);
                resources.setLimits(limits);
            });
            written.mapping("reservations").ifPresent(section -> {
                Resources.Builder reserved = Resources.newBuilder();
                amounts(service, section, reserved::setNanoCpus, reserved::setMemoryBytes);
                section.items("generic_resources")
                        .forEach(item -> ((Value.Mapping) item)
                                .mapping("discrete_resource_spec")
                                .ifPresent(spec -> reserved.addGeneric(GenericResource.newBuilder()
                                        .setKind(spec.text("kind"))
                                        .setDiscrete(
                                                count(spec, "value", service).orElse(0L)))));
                resources.setReservations(reserved);
            });
            return resources.build();
        });
    }

    /** The value of an enum key; empty if the key is absent or invalid. An invalid word adds a problem. */
    private <E extends Enum<E>> Optional<E> word(
            String service, Value.Mapping section, String key, String title, Vocabulary<E> vocabulary) {
        return section.scalar(key).flatMap(written -> {
            Optional<E> value = vocabulary.find(written.text());
            if (value.isEmpty()) {
                String message = "unknown " + title + ": " + written.text();
                refuse(written, service, message, "expected " + vocabulary.choice());
            }
            return value;
        });
    }

    private void amounts(String service, Value.Mapping section, LongConsumer cpus, LongConsumer memory) {
        section.scalar("cpus").ifPresent(text -> {
            try {
                cpus.accept(NanoCpus.parse(text.text()));
            } catch (SyntaxFailure failure) {
                refuse(text, service, "cpus: " + failure.getMessage(), "expected a decimal such as '0.5'");
            }
        });
        section.scalar("memory").ifPresent(bytes -> memory.accept(Long.parseLong(bytes.text())));
    }

    private Optional<Long> count(Value.Mapping section, String key, String service) {
        return number(section, key, service, Long.MAX_VALUE);
    }

    private Optional<Long> number(Value.Mapping section, String key, String service, long max) {
        Optional<Value.Scalar> scalar = section.scalar(key);
        Optional<Long> number = scalar.flatMap(Value.Scalar::integer);
        if (scalar.isPresent()
                && number.filter(value -> value >= 0 && value <= max).isEmpty()) {
            String bound = max == Long.MAX_VALUE ? "a whole number, not negative" : "a number from 0 to " + max;
            refuse(
                    scalar.get(),
                    service,
                    key + ": invalid value " + scalar.get().text(),
                    "expected " + bound);
            return Optional.empty();
        }
        return number;
    }

    private void refuse(Value.Scalar value, String service, String message, String hint) {
        Position at = value.at();
        problems.add(at, "service " + service + ": " + message, hint);
    }

    /** The duration under a key of the long form, which has already been checked. */
    static Optional<Duration> duration(Value.Mapping section, String key) {
        return section.scalar(key).map(scalar -> Durations.of(GoDuration.parse(scalar.text())));
    }
}
