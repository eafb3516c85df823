package dev.muster.manager.control.payload;

import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.PayloadUsers;
import dev.muster.api.service.Canaries;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.FollowedStacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Which services use a secret or config. Pure. */
public final class PayloadUse {
    private PayloadUse() {}

    /**
     * For lists: the services that use it now, and those that would use it after a rollback. A service that uses an
     * earlier version is listed as {@code web (version 1)}.
     */
    static PayloadUsers users(ClusterState state, ObjectKey key) {
        var now = new TreeSet<String>();
        addUsers(state, key, Set.of(), now);
        var shown = new TreeSet<>(now);
        for (var earlier : earlierVersions(state, key)) {
            var users = new TreeSet<String>();
            addUsers(state, earlier.key(), Set.of(), users);
            users.forEach(name -> shown.add(name + " (version " + earlier.version() + ")"));
            now.addAll(users);
        }
        var former = new TreeSet<String>();
        for (var revision : state.revisionsUsing(key).values()) {
            state.service(revision.getServiceId())
                    .filter(service ->
                            !service.getPendingDelete() && service.getPreviousRevision() == revision.getRevision())
                    .ifPresent(service -> former.add(Names.of(service)));
        }
        former.removeAll(now);
        return PayloadUsers.newBuilder()
                .addAllServices(shown)
                .addAllFormer(former)
                .build();
    }

    /** Empty if the key is itself that of an earlier version. */
    private static List<Payload> earlierVersions(ClusterState state, ObjectKey key) {
        var payload = new Payload(state.object(key).orElseThrow());
        return Names.isEarlierVersion(payload.annotations().getName())
                ? List.of()
                : PayloadVersions.earlier(state, payload);
    }

    /**
     * Refuses the removal if a service uses any version.
     *
     * @param leaving ids of services that are removed in the same change
     */
    public static void requireNone(ClusterState state, Payload payload, Set<String> leaving) {
        var users = users(state, payload, leaving);
        if (!users.isEmpty()) {
            throw ControlFailure.invalid(ObjectKey.word(payload.key().kind()) + " '"
                    + payload.annotations().getName() + "' is in use by " + describe(users));
        }
    }

    /** The services and settings that use any version, except the leaving services. */
    public static Set<String> users(ClusterState state, Payload payload, Set<String> leaving) {
        var users = new TreeSet<String>();
        addUsers(state, payload.key(), leaving, users);
        for (var earlier : PayloadVersions.earlier(state, payload)) {
            addUsers(state, earlier.key(), leaving, users);
        }
        return users;
    }

    /** Settings have the names of their flags. */
    private static String describe(Set<String> users) {
        var parts = new ArrayList<>(
                users.stream().filter(user -> user.startsWith("--")).toList());
        var services = users.stream().filter(user -> !parts.contains(user)).toList();
        if (!services.isEmpty()) {
            parts.add("the following " + (services.size() == 1 ? "service: " : "services: ")
                    + String.join(", ", services));
        }
        return String.join(" and by ", parts);
    }

    /** Refuses a change to an earlier version. */
    static void requireNewest(String kind, String name) {
        if (Names.isEarlierVersion(name)) {
            throw ControlFailure.invalid(name + " is an earlier version and cannot be changed: update " + kind + " "
                    + Names.withoutVersion(name));
        }
    }

    private static void addUsers(ClusterState state, ObjectKey key, Set<String> leaving, Set<String> users) {
        // During a trial with canaries, new replicas still get the previous revision.
        var onTrial = state.revisionsUsing(key).values().stream()
                .flatMap(revision -> state
                        .service(revision.getServiceId())
                        .filter(service ->
                                Canaries.isOpen(service) && service.getPreviousRevision() == revision.getRevision())
                        .stream());
        Stream.concat(state.servicesUsing(key).values().stream(), onTrial)
                .filter(service -> !service.getPendingDelete() && !leaving.contains(service.getId()))
                .map(Names::of)
                .forEach(users::add);
        if (key.kind() == Kind.KIND_SECRET) {
            for (var stack : FollowedStacks.all(state)) {
                if (state.idNamed(key.kind(), stack.getSource().getCredentials())
                        .equals(Optional.of(key.id()))) {
                    users.add("--credentials of stack " + stack.getId());
                }
            }
            state.secret(key.id()).ifPresent(secret -> users.addAll(RouteSecrets.userNames(state, secret, leaving)));
        }
    }
}
