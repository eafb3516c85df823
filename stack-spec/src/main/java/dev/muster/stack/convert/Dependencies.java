package dev.muster.stack.convert;

import dev.muster.api.Dependency;
import dev.muster.stack.document.Value;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The dependencies between the services of a stack. In stock stack files {@code depends_on} has no effect, so a
 * dependency that cannot be met must not keep a stack from starting: missing services and cycles only get a warning.
 */
final class Dependencies {

    private static final Map<String, Dependency.Condition> CONDITIONS = Map.of(
            "", Dependency.Condition.STARTED,
            "service_started", Dependency.Condition.STARTED,
            "service_healthy", Dependency.Condition.HEALTHY,
            "service_completed_successfully", Dependency.Condition.COMPLETED);

    private final Namespace namespace;
    private final List<String> warnings;

    /** By service, then by the service that it waits for, under the names in the file. */
    private final Map<String, Map<String, Dependency>> all = new TreeMap<>();

    private final Set<String> toComplete = new HashSet<>();

    Dependencies(Namespace namespace, Value.Mapping stack, List<String> warnings) {
        this.namespace = namespace;
        this.warnings = warnings;
        Value.Mapping services = stack.part("services");
        services.fields().forEach((name, field) -> {
            Map<String, Dependency> found = new TreeMap<>();
            Value.Mapping service = (Value.Mapping) field.value();
            service.items("depends_on").forEach(item -> add(name, ((Value.Scalar) item).text(), item, services, found));
            service.part("depends_on")
                    .fields()
                    .forEach((other, entry) -> add(name, other, entry.value(), services, found));
            all.put(name, found);
        });
        breakCycles();
    }

    /**
     * Adds one dependency.
     *
     * @param entry the condition; a scalar if only the name is given
     */
    private void add(String service, String other, Value entry, Value.Mapping services, Map<String, Dependency> found) {
        Value.Mapping written = entry instanceof Value.Mapping mapping ? mapping : Value.Mapping.empty(entry.at());
        boolean named = !(entry instanceof Value.Mapping);
        boolean optional = written.find("required").isPresent() && !written.flag("required");
        if (services.mapping(other).isEmpty()) {
            if (!optional) {
                warnings.add(entry.at() + ": service " + service + " does not wait for " + other
                        + ", which is not in the stack");
            }
            return;
        }
        Dependency.Condition condition = CONDITIONS.get(written.text("condition"));
        if (condition == null) {
            warnings.add(entry.at() + ": the condition " + written.text("condition") + " counts as service_started"
                    + " (expected service_started, service_healthy or service_completed_successfully)");
        }
        if (condition == Dependency.Condition.COMPLETED) {
            toComplete.add(other);
        }
        found.put(
                other,
                Dependency.newBuilder()
                        .setService(namespace.scope(other))
                        .setCondition(condition == null ? Dependency.Condition.STARTED : condition)
                        // A bare name has no effect in Docker, so it is optional: a service must not wait for a removed
                        // one.
                        .setOptional(optional || named)
                        .setUnlessFailed(optional)
                        .setRestart(written.flag("restart"))
                        .build());
    }

    /** Visits the services depth first, and drops each dependency that closes a cycle. */
    private void breakCycles() {
        Set<String> done = new HashSet<>();
        for (String start : all.keySet()) {
            Deque<String> path = new ArrayDeque<>();
            Deque<Iterator<String>> left = new ArrayDeque<>();
            Set<String> onPath = new HashSet<>();
            if (done.add(start)) {
                enter(start, path, left, onPath);
            }
            while (!path.isEmpty()) {
                if (!left.element().hasNext()) {
                    onPath.remove(path.pop());
                    left.pop();
                    continue;
                }
                String next = left.element().next();
                if (onPath.contains(next)) {
                    left.element().remove();
                    warnings.add("service " + path.element() + " does not wait for " + next
                            + ", because that would form a cycle: see depends_on");
                } else if (done.add(next)) {
                    enter(next, path, left, onPath);
                }
            }
        }
    }

    private void enter(String service, Deque<String> path, Deque<Iterator<String>> left, Set<String> onPath) {
        path.push(service);
        left.push(all.getOrDefault(service, Map.of()).keySet().iterator());
        onPath.add(service);
    }

    Collection<Dependency> of(String service) {
        return all.getOrDefault(service, Map.of()).values();
    }

    /** Whether another service waits for this one to complete. Its end is then not a failure. */
    boolean isToComplete(String service) {
        return toComplete.contains(service);
    }
}
