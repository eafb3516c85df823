package dev.muster.manager.control.request;

import dev.muster.api.Annotations;
import dev.muster.api.StackSpec;
import dev.muster.api.check.StackSpecCheck;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.function.Predicate;

/** Checks that a stack is valid in isolation, and that its external objects exist. Pure. */
public final class StackCheck {
    /** The label that says which stack an object belongs to. */
    public static final String NAMESPACE_LABEL = "com.docker.stack.namespace";

    private StackCheck() {}

    public static void namespace(String namespace) {
        if (namespace.chars().allMatch(c -> Character.isWhitespace(c) || c == '"' || c == '\'')) {
            throw ControlFailure.invalid("invalid stack name: \"" + namespace + "\"");
        }
    }

    /** Checks each object in isolation; a failure names the object. */
    public static void check(StackSpec stack) {
        namespace(stack.getNamespace());
        StackSpecCheck.failures(stack).stream().findFirst().ifPresent(failure -> {
            throw new ControlFailure(failure.code(), failure.text());
        });
    }

    /** Adds the object's name to a failure of the check. */
    public static void within(String what, Runnable check) {
        try {
            check.run();
        } catch (ControlFailure e) {
            throw new ControlFailure(e.code(), what + ": " + e.text());
        }
    }

    /** Objects that the stack declares as external must exist. */
    public static void externals(ClusterState state, StackSpec stack) {
        for (var name : stack.getExternalNetworksList()) {
            if (PredefinedNetwork.of(name).isEmpty()
                    && state.networkNamed(name).isEmpty()
                    && state.network(name).isEmpty()) {
                throw ControlFailure.invalid("network \"" + name + "\" is declared as external, but could not be found."
                        + " You need to create a swarm-scoped network before the stack is deployed");
            }
        }
        present(
                "secret",
                stack.getExternalSecretsList(),
                name -> state.secretNamed(name).isPresent());
        present(
                "config",
                stack.getExternalConfigsList(),
                name -> state.configNamed(name).isPresent());
    }

    private static void present(String kind, List<String> names, Predicate<String> there) {
        var missing = names.stream().filter(there.negate()).sorted().toList();
        if (!missing.isEmpty()) {
            var several = missing.size() > 1;
            throw ControlFailure.invalid(kind + (several ? "s" : "") + " not found: " + String.join(", ", missing)
                    + ". The stack declares " + (several ? "them" : "it") + " as external: create "
                    + (several ? "them" : "it") + " before the stack is deployed");
        }
    }

    /** Whether the object belongs to the stack. */
    public static boolean in(String namespace, Annotations annotations) {
        return namespace.equals(annotations.getLabelsOrDefault(NAMESPACE_LABEL, ""));
    }
}
