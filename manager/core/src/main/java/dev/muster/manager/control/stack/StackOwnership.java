package dev.muster.manager.control.stack;

import dev.muster.api.Annotations;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.Service;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides what a deploy does when the name of one of its objects is taken by an object of another stack, or of none.
 * Such an object is never changed and never becomes part of the stack, so removing or pruning the stack leaves it alone.
 * It is shared if the files chose its name on purpose, with {@code name:}; a name of the form STACK_KEY meets another
 * object only by accident. Pure.
 */
record StackOwnership(ClusterState state, StackSpec stack) {

    boolean owns(Annotations stored) {
        return StackCheck.in(stack.getNamespace(), stored);
    }

    void require(Service stored) {
        var annotations = stored.getSpec().getAnnotations();
        if (!owns(annotations)) {
            throw ControlFailure.exists(
                    taken("service", annotations) + "; remove it, or give the service or the stack another name");
        }
    }

    /** The note about a secret or config that is used as it is. Fails if it cannot be shared. */
    String share(Payload stored, Payload wanted) {
        var kind = ObjectKey.word(stored.key().kind());
        var annotations = stored.annotations();
        return share(
                kind, annotations, isChosen(annotations) && stored.content().equals(wanted.content()));
    }

    /** The same for a network. Services of the stack that are in it already may stay. */
    String share(Network stored) {
        var annotations = stored.getSpec().getAnnotations();
        boolean joined = state.servicesUsing(ObjectKey.network(stored.getId())).values().stream()
                .anyMatch(service -> owns(service.getSpec().getAnnotations()));
        return share("network", annotations, isChosen(annotations) || joined);
    }

    private String share(String kind, Annotations stored, boolean allowed) {
        if (!allowed) {
            throw ControlFailure.exists(taken(kind, stored) + "; mark it external, or give it another name");
        }
        return taken(kind, stored) + "; it is used unchanged: mark it external, or give it another name";
    }

    private boolean isChosen(Annotations stored) {
        return !Names.key(stored.getName()).startsWith(Names.key(stack.getNamespace() + "_"));
    }

    private String taken(String kind, Annotations stored) {
        var owner = stored.getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, "");
        return kind + " " + stored.getName() + " exists and is not part of stack " + stack.getNamespace()
                + (owner.isEmpty() ? "" : ", but of stack " + owner);
    }

    /** Notes about objects that the files mark as external, although they would be removed with the stack. */
    List<String> ownExternals() {
        var networks = stack.getExternalNetworksList().stream()
                .flatMap(name -> state.networkNamed(name).stream())
                .flatMap(network -> ownExternal("network", network.getSpec().getAnnotations()));
        var secrets = stack.getExternalSecretsList().stream()
                .flatMap(name -> state.secretNamed(name).stream())
                .flatMap(secret -> ownExternal("secret", secret.getSpec().getAnnotations()));
        var configs = stack.getExternalConfigsList().stream()
                .flatMap(name -> state.configNamed(name).stream())
                .flatMap(config -> ownExternal("config", config.getSpec().getAnnotations()));
        return Stream.concat(networks, Stream.concat(secrets, configs)).toList();
    }

    private Stream<String> ownExternal(String kind, Annotations stored) {
        return owns(stored)
                ? Stream.of(kind + " " + stored.getName() + " is marked external, but is part of stack "
                        + stack.getNamespace() + ": removing the stack removes it")
                : Stream.empty();
    }
}
