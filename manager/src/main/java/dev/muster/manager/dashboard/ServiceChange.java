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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * The changes made in a service's form: image, replicas, limits and environment. The form does not show the values of
 * variables, so an empty field keeps the value. Pure.
 *
 * @param set new values, by variable
 * @param dropped variables to remove
 */
record ServiceChange(
        String image, String replicas, String cpus, String memory, Map<String, String> set, Set<String> dropped) {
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
        for (String line : optional(form, "more").split("\\R", -1)) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                set.put(line.substring(0, equals).strip(), line.substring(equals + 1));
            } else if (!line.isBlank()) {
                throw new HttpFailure(400, "New variables are lines of NAME=VALUE, not: " + line);
            }
        }
        return new ServiceChange(
                form.text("image").strip(),
                optional(form, "replicas"),
                form.text("cpus").strip(),
                form.text("memory").strip(),
                set,
                dropped);
    }

    private static String optional(Form form, String field) {
        return form.has(field) ? form.text(field).strip() : "";
    }

    ServiceSpec apply(ServiceSpec before) {
        ServiceSpec.Builder spec = before.toBuilder();
        var task = spec.getTaskBuilder();
        var container = task.getContainerBuilder();
        if (image.isEmpty()) {
            throw new HttpFailure(400, "A service needs an image.");
        }
        // The image is shown without its digest. If the user leaves it unchanged, the digest is kept.
        if (!image.equals(container.getImage().replaceFirst("@.*", ""))) {
            container.setImage(image);
        }
        if (!replicas.isEmpty() && Replicas.isReplicated(before)) {
            spec.getReplicatedBuilder().setReplicas(number("replicas", replicas, Long::parseUnsignedLong));
        }
        var limits = before.getTask().getResources().getLimits();
        long nanoCpus = cpus.isEmpty() ? 0 : number("CPUs", cpus, NanoCpus::parse);
        long memoryBytes = memory.isEmpty() ? 0 : number("memory", memory, ByteSize::parse);
        if (nanoCpus != limits.getNanoCpus() || memoryBytes != limits.getMemoryBytes()) {
            task.getResourcesBuilder().getLimitsBuilder().setNanoCpus(nanoCpus).setMemoryBytes(memoryBytes);
        }
        List<String> environment = environment(container.getEnvList());
        container.clearEnv().addAllEnv(environment);
        return spec.build();
    }

    private static long number(String what, String text, ToLongFunction<String> parse) {
        try {
            return parse.applyAsLong(text);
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
