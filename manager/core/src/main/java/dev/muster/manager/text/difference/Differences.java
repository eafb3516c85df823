package dev.muster.manager.text.difference;

import com.google.protobuf.Message;
import dev.muster.api.ConfigReference;
import dev.muster.api.Driver;
import dev.muster.api.FieldChange;
import dev.muster.api.Ipam;
import dev.muster.api.NetworkSpec;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Replicas;
import dev.muster.manager.text.difference.SpecFields.Value;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Lists the differences between two specs of the same kind. Contents of secrets and credentials are never shown.
 *
 * @param networkNames the name of a network, by its id
 * @param versions the version of a secret or config, by its id; empty if that is not known
 * @param showsConfidential whether to show values that may be passwords: environment variables and driver options
 */
public record Differences(
        UnaryOperator<String> networkNames, UnaryOperator<String> versions, boolean showsConfidential) {
    /** Stands for a value that is not shown. */
    public static final String HIDDEN = "(hidden)";

    /** Labels that repeat what other fields say. */
    private static final List<String> REPETITIONS =
            List.of("labels.com.docker.stack.namespace", "labels.com.docker.stack.image");

    private static final String IMAGE = "image";

    private static final List<String> COMMANDS = List.of("entrypoint", "command", "healthcheck.test");

    /** Derived from the image, as its registry reports it. */
    private static final String PLATFORMS = "deploy.placement.platforms";

    public Differences(UnaryOperator<String> networkNames, boolean showsConfidential) {
        this(networkNames, _ -> "", showsConfidential);
    }

    /** The changed fields: first the image, then the others by name. */
    public List<FieldChange> between(Message before, Message after) {
        var old = values(before);
        var now = values(after);
        var names = new TreeSet<>(
                Comparator.comparing((String name) -> !name.equals(IMAGE)).thenComparing(Comparator.naturalOrder()));
        names.addAll(now.keySet());
        names.addAll(old.keySet());
        var changes = new ArrayList<FieldChange>();
        for (var name : names) {
            var was = Optional.ofNullable(old.get(name));
            var is = Optional.ofNullable(now.get(name));
            if (!isRepetition(name) && !was.map(Value::exact).equals(is.map(Value::exact))) {
                changes.add(change(name, was.map(one -> withVersion(one, is)), is.map(one -> withVersion(one, was))));
            }
        }
        if (changes.stream().anyMatch(change -> change.getField().equals(IMAGE))) {
            changes.removeIf(change -> change.getField().startsWith(PLATFORMS));
        }
        return changes;
    }

    /** Two references to a secret or config that differ in their versions say so. */
    private Value withVersion(Value value, Optional<Value> other) {
        var id = payloadId(value);
        if (id.isEmpty()
                || other.map(Differences::payloadId)
                        .filter(one -> !one.isEmpty() && !one.equals(id))
                        .isEmpty()) {
            return value;
        }
        var version = versions.apply(id);
        var text = value.text().equals(other.orElseThrow().text()) ? version : version + ", " + value.text();
        return version.isEmpty() ? value : new Value(text, value.exact(), false);
    }

    private static String payloadId(Value value) {
        return switch (value.exact()) {
            case SecretReference secret -> secret.getSecretId();
            case ConfigReference config -> config.getConfigId();
            default -> "";
        };
    }

    private static FieldChange change(String name, Optional<Value> before, Optional<Value> after) {
        boolean alike = before.map(Value::text).equals(after.map(Value::text));
        boolean hidden = alike || before.or(() -> after).orElseThrow().hidden();
        var change = FieldChange.newBuilder().setField(name).setHidden(hidden);
        before.ifPresent(value -> change.setBefore(hidden ? "" : value.text()));
        after.ifPresent(value -> change.setAfter(hidden ? "" : value.text()));
        return change.setEmptied(hidden
                        && before.isPresent()
                        && after.filter(value -> value.exact().equals("")).isPresent())
                .build();
    }

    private static boolean isRepetition(String name) {
        return REPETITIONS.stream().anyMatch(name::endsWith);
    }

    /** The text of each field that is set, by its name. */
    public Map<String, String> fields(Message spec) {
        var texts = new LinkedHashMap<String, String>();
        values(spec).forEach((name, value) -> texts.put(name, text(name, value)));
        return texts;
    }

    private static String text(String name, Value value) {
        if (value.exact() instanceof List<?> list) {
            var words = list.stream().map(String::valueOf).toList();
            return COMMANDS.contains(name) || name.endsWith(".command")
                    ? ShellWords.join(words)
                    : String.join("\n", words);
        }
        return value.hidden() ? HIDDEN : value.text();
    }

    private Map<String, Value> values(Message spec) {
        return new SpecFields(networkNames, showsConfidential)
                .of(
                        switch (spec) {
                            case ServiceSpec service -> complete(service);
                            case NetworkSpec network -> withoutDefaultIpam(network);
                            default -> spec;
                        });
    }

    /** A network that came from a swarm does not tell whether its stack file has named the default driver. */
    private static NetworkSpec withoutDefaultIpam(NetworkSpec spec) {
        var plain = spec.toBuilder();
        if (spec.getIpam()
                .getDriver()
                .equals(Driver.newBuilder().setName("default").build())) {
            plain.getIpamBuilder().clearDriver();
        }
        if (plain.getIpam().equals(Ipam.getDefaultInstance())) {
            plain.clearIpam();
        }
        return plain.build();
    }

    /** The spec with defaults filled in, so that writing a default explicitly is not a difference. */
    private static ServiceSpec complete(ServiceSpec spec) {
        var complete = spec.toBuilder();
        if (!spec.hasUpdate()) {
            complete.getUpdateBuilder().setParallelism(1);
        }
        if (!spec.hasRollback()) {
            complete.getRollbackBuilder().setParallelism(1);
        }
        if (Replicas.isReplicated(spec)) {
            complete.getReplicatedBuilder().setReplicas(Replicas.of(spec));
        }
        if (spec.hasReplicatedJob()) {
            complete.getReplicatedJobBuilder()
                    .setMaxConcurrent(Replicas.maxConcurrent(spec.getReplicatedJob()))
                    .setTotalCompletions(Replicas.totalCompletions(spec.getReplicatedJob()));
        }
        complete.getEndpointBuilder();
        complete.getTaskBuilder().getRestartBuilder();
        return complete.build();
    }
}
