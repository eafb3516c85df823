package dev.muster.manager.control.stack;

import dev.muster.api.Annotations;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.NetworkSpec;
import dev.muster.api.SecretSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.UsedPayload;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the networks, secrets and configs that a stack no longer names. Objects that a service uses stay. Objects
 * that only a running update or its rollback may need are marked now, and the loops delete them later. One thread, used
 * once.
 */
final class StackPrune {
    private final ClusterState state;
    private final ChangeSetBuilder changes;
    private final StackSpec stack;

    private final Collection<Service> staying;
    private final Predicate<String> removable;
    private final List<StackAction> actions = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();

    /** @param staying the services that exist after the deploy */
    StackPrune(
            ClusterState state,
            ChangeSetBuilder changes,
            StackSpec stack,
            Collection<Service> staying,
            Predicate<String> removable) {
        this.state = state;
        this.changes = changes;
        this.stack = stack;
        this.staying = staying;
        this.removable = removable;
    }

    List<StackAction> decide() {
        var payloads = Stream.concat(state.secrets().values().stream(), state.configs().values().stream())
                .map(Payload::new)
                .toList();
        for (var payload : payloads) {
            if (!Names.isEarlierVersion(payload.annotations().getName())
                    && isLeftOver(payload.key(), payload.annotations())) {
                // Treated like a replaced version: it is deleted when no task and no rollback needs it.
                changes.update(payload.retired().object());
                var key = payload.key();
                actions.add(Stacks.removed(key.kind(), payload.annotations().getName(), key.id()));
            }
        }
        for (var network : state.networks().values()) {
            var annotations = network.getSpec().getAnnotations();
            var key = ObjectKey.network(network.getId());
            if (!network.getPendingDelete() && !network.getRetired() && isLeftOver(key, annotations)) {
                changes.update(network.toBuilder().setRetired(true).build());
                actions.add(Stacks.removed(key.kind(), annotations.getName(), key.id()));
            }
        }
        return actions;
    }

    /** Messages that tell the user why some objects stay although the stack no longer names them. */
    List<String> kept() {
        return kept;
    }

    private boolean isLeftOver(ObjectKey key, Annotations annotations) {
        if (!StackCheck.in(stack.getNamespace(), annotations)
                || !removable.test(annotations.getName())
                || named(key.kind()).contains(Names.key(annotations.getName()))) {
            return false;
        }
        var services = staying.stream()
                .filter(service -> !service.getPendingDelete()
                        && (uses(service.getSpec(), key.id())
                                || (key.kind() == Kind.KIND_SECRET
                                        && routesUse(service.getSpec(), annotations.getName()))))
                .map(Names::of);
        var settings = state.secret(key.id()).stream()
                .flatMap(secret ->
                        RouteSecrets.userNames(state, secret, state.services().keySet()).stream());
        var users = Stream.concat(services, settings).sorted().collect(Collectors.joining(", "));
        if (!users.isEmpty()) {
            kept.add(ObjectKey.word(key.kind()) + " " + annotations.getName()
                    + " is no longer in the stack files, but is kept because it is in use by " + users);
        }
        return users.isEmpty();
    }

    private boolean routesUse(ServiceSpec spec, String secret) {
        return RouteLabels.of(spec.getAnnotations().getLabelsMap()).routes().stream()
                .anyMatch(route -> RouteSecrets.uses(RouteSecrets.resolved(route, spec, state::secretNamed), secret));
    }

    private static boolean uses(ServiceSpec spec, String id) {
        return spec.getTask().getNetworksList().stream()
                        .anyMatch(network -> network.getTarget().equals(id))
                || UsedPayload.of(spec).stream().anyMatch(used -> used.id().equals(id));
    }

    /** The names of the stack's objects of one kind, including external ones. */
    private Set<String> named(Kind kind) {
        var names = switch (kind) {
            case KIND_NETWORK ->
                names(
                        stack.getNetworksList().stream().map(NetworkSpec::getAnnotations),
                        stack.getExternalNetworksList());
            case KIND_SECRET ->
                names(stack.getSecretsList().stream().map(SecretSpec::getAnnotations), stack.getExternalSecretsList());
            case KIND_CONFIG ->
                names(stack.getConfigsList().stream().map(ConfigSpec::getAnnotations), stack.getExternalConfigsList());
            default -> throw new IllegalArgumentException("not part of a stack: " + kind);
        };
        return names.map(Names::key).collect(Collectors.toSet());
    }

    private static Stream<String> names(Stream<Annotations> own, Collection<String> external) {
        return Stream.concat(own.map(Annotations::getName), external.stream());
    }
}
