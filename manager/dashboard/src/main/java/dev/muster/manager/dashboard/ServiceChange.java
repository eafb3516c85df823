package dev.muster.manager.dashboard;

import dev.muster.api.Replicas;
import dev.muster.api.ServiceSpec;
import dev.muster.http.HttpFailure;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.NanoCpus;
import dev.muster.stack.grammar.SyntaxFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The changes made in a service's form: image, replicas, limits and environment. What the form does not send stays as it
 * is. It does not show the values of variables, so an empty field keeps the value. Pure.
 *
 * @param cpus,memory an empty text removes the limit
 * @param set new values, by variable
 * @param dropped variables to remove
 */
record ServiceChange(
        Optional<String> image,
        Optional<Long> replicas,
        Optional<String> cpus,
        Optional<String> memory,
        Map<String, String> set,
        Set<String> dropped) {
    private static final String SET = "env.";
    private static final String DROP = "drop.";

    static ServiceChange of(Form form) {
        Map<String, String> set = new TreeMap<>();
        Set<String> dropped = new TreeSet<>();
        form.fields().forEach((field, value) -> {
            if (field.startsWith(SET) && !value.isEmpty()) {
                set.put(field.substring(SET.length()), value);
            } else if (field.startsWith(DROP)) {
                dropped.add(field.substring(DROP.length()));
            }
        });
        set.putAll(Form.variables(form.optional("more").orElse(""), "New variables"));
        return new ServiceChange(
                form.optional("image"),
                form.optional("replicas").map(_ -> form.number("replicas")),
                form.optional("cpus"),
                form.optional("memory"),
                set,
                dropped);
    }

    ServiceSpec apply(ServiceSpec before) {
        ServiceSpec.Builder spec = before.toBuilder();
        var task = spec.getTaskBuilder();
        var container = task.getContainerBuilder();
        if (image.filter(String::isEmpty).isPresent()) {
            throw new HttpFailure(400, "A service needs an image.");
        }
        // The image is shown without its digest. If the user leaves it unchanged, the digest is kept.
        image.filter(name -> !name.equals(container.getImage().replaceFirst("@.*", "")))
                .ifPresent(name -> {
                    container.setImage(name);
                    // The platforms belong to the image: the manager looks them up again.
                    if (before.getTask().hasPlacement()) {
                        task.getPlacementBuilder().clearPlatforms();
                    }
                });
        if (replicas.isPresent() && !Replicas.isReplicated(before)) {
            throw new HttpFailure(
                    400,
                    before.getAnnotations().getName()
                            + " has no number of replicas: its mode says how many tasks it has");
        }
        replicas.filter(count -> count != Replicas.of(before))
                .ifPresent(count -> spec.getReplicatedBuilder().setReplicas(count));
        var limits = before.getTask().getResources().getLimits();
        long nanoCpus = cpus.map(text -> limit("CPUs", text, NanoCpus::parse)).orElse(limits.getNanoCpus());
        long memoryBytes =
                memory.map(text -> limit("memory", text, ByteSize::parse)).orElse(limits.getMemoryBytes());
        if (nanoCpus != limits.getNanoCpus() || memoryBytes != limits.getMemoryBytes()) {
            task.getResourcesBuilder().getLimitsBuilder().setNanoCpus(nanoCpus).setMemoryBytes(memoryBytes);
        }
        List<String> environment = environment(container.getEnvList());
        container.clearEnv().addAllEnv(environment);
        return spec.build();
    }

    private static long limit(String what, String text, ToLongFunction<String> parse) {
        try {
            return text.isEmpty() ? 0 : parse.applyAsLong(text);
        } catch (SyntaxFailure | NumberFormatException e) {
            throw new HttpFailure(400, what + ": " + e.getMessage());
        }
    }

    /** Keeps the existing order; new variables come last. */
    private List<String> environment(List<String> before) {
        Map<String, String> left = new TreeMap<>(set);
        List<String> after = new ArrayList<>();
        for (String variable : before) {
            String name = variable.replaceFirst("(?s)=.*", "");
            String value = left.remove(name);
            if (value != null) {
                after.add(name + "=" + value);
            } else if (!dropped.contains(name)) {
                after.add(variable);
            }
        }
        left.forEach((name, value) -> after.add(name + "=" + value));
        return after;
    }
}
