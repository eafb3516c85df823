package dev.muster.cli.service;

import com.google.protobuf.Duration;
import dev.muster.api.EndpointSpec;
import dev.muster.api.HealthConfig;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.stack.grammar.ShellWords;
import dev.muster.stack.grammar.Vocabulary;
import java.util.List;
import java.util.Optional;

/** Parts of a service's spec that create and update read from the same flags. Pure. */
final class SpecParts {

    private static final Duration FIVE_SECONDS =
            Duration.newBuilder().setSeconds(5).build();

    private static final String[] HEALTH = {
        "health-cmd",
        "health-interval",
        "health-timeout",
        "health-start-period",
        "health-start-interval",
        "health-retries"
    };

    private SpecParts() {}

    /** Applies the flags for updates and for rollbacks. */
    static void updates(Arguments flags, ServiceSpec.Builder spec) {
        boolean update = hasUpdateFlags(flags, "update");
        boolean rollback = hasUpdateFlags(flags, "rollback");
        if ((update || rollback) && (spec.hasReplicatedJob() || spec.hasGlobalJob())) {
            throw new CommandFailure("update and rollback configuration is not supported for jobs");
        }
        if (update) {
            spec.setUpdate(update(flags, "update", spec.hasUpdate() ? spec.getUpdate() : defaultUpdate()));
        }
        if (rollback) {
            spec.setRollback(update(flags, "rollback", spec.hasRollback() ? spec.getRollback() : defaultUpdate()));
        }
    }

    private static boolean hasUpdateFlags(Arguments flags, String kind) {
        return flags.hasAny(
                kind + "-parallelism",
                kind + "-delay",
                kind + "-monitor",
                kind + "-failure-action",
                kind + "-max-failure-ratio",
                kind + "-order");
    }

    /** The explicit defaults of an update config, for the settings that the given flags leave out. */
    static UpdateConfig defaultUpdate() {
        return UpdateConfig.newBuilder()
                .setParallelism(1)
                .setMonitor(FIVE_SECONDS)
                .build();
    }

    private static UpdateConfig update(Arguments flags, String kind, UpdateConfig current) {
        UpdateConfig.Builder config = current.toBuilder();
        flags.findNumber(kind + "-parallelism").ifPresent(config::setParallelism);
        flags.findDuration(kind + "-delay").ifPresent(config::setDelay);
        flags.findDuration(kind + "-monitor").ifPresent(config::setMonitor);
        flags.find(kind + "-max-failure-ratio").ifPresent(ratio -> config.setMaxFailureRatio(Float.parseFloat(ratio)));
        word(flags, kind + "-failure-action", Vocabulary.FAILURE_ACTION).ifPresent(config::setFailureAction);
        word(flags, kind + "-order", Vocabulary.UPDATE_ORDER).ifPresent(config::setOrder);
        return config.build();
    }

    static <E extends Enum<E>> Optional<E> word(Arguments flags, String flag, Vocabulary<E> vocabulary) {
        return flags.find(flag)
                .map(word -> vocabulary
                        .find(word)
                        .orElseThrow(() -> new CommandFailure(
                                "invalid --" + flag + " \"" + word + "\": expected " + vocabulary.choice())));
    }

    static boolean hasRestartFlags(Arguments flags) {
        return flags.hasAny("restart-condition", "restart-delay", "restart-max-attempts", "restart-window");
    }

    static RestartPolicy defaultRestart() {
        return RestartPolicy.newBuilder()
                .setCondition(RestartPolicy.Condition.ANY)
                .setDelay(FIVE_SECONDS)
                .build();
    }

    static RestartPolicy restart(Arguments flags, RestartPolicy current) {
        RestartPolicy.Builder policy = current.toBuilder();
        word(flags, "restart-condition", Vocabulary.RESTART_CONDITION).ifPresent(policy::setCondition);
        flags.findDuration("restart-delay").ifPresent(policy::setDelay);
        flags.findDuration("restart-window").ifPresent(policy::setWindow);
        flags.findNumber("restart-max-attempts").ifPresent(policy::setMaxAttempts);
        return policy.build();
    }

    static boolean hasHealthFlags(Arguments flags) {
        return flags.hasAny(HEALTH) || flags.is("no-healthcheck");
    }

    static HealthConfig health(Arguments flags, HealthConfig current) {
        if (flags.is("no-healthcheck")) {
            if (flags.hasAny(HEALTH)) {
                throw new CommandFailure("--no-healthcheck conflicts with --health-* options");
            }
            return HealthConfig.newBuilder().addTest("NONE").build();
        }
        HealthConfig.Builder health = current.toBuilder();
        if (current.getTestList().equals(List.of("NONE"))) {
            health.clearTest();
        }
        flags.find("health-cmd").ifPresent(line -> {
            health.clearTest();
            if (!line.isEmpty()) {
                health.addTest("CMD-SHELL").addTest(line);
            }
        });
        flags.findDuration("health-interval").ifPresent(health::setInterval);
        flags.findDuration("health-timeout").ifPresent(health::setTimeout);
        flags.findDuration("health-start-period").ifPresent(health::setStartPeriod);
        flags.findDuration("health-start-interval").ifPresent(health::setStartInterval);
        if (flags.has("health-retries")) {
            health.setRetries((int) flags.number("health-retries"));
        }
        return health.build();
    }

    static EndpointSpec.Mode endpointMode(Arguments flags) {
        return word(flags, "endpoint-mode", Vocabulary.ENDPOINT_MODE).orElse(EndpointSpec.Mode.VIP);
    }

    static List<String> words(Arguments flags, String flag) {
        return ShellWords.split(flags.text(flag));
    }
}
