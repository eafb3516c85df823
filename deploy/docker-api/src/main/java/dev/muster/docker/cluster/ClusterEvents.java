package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Message;
import dev.muster.api.Annotations;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.Config;
import dev.muster.api.Kind;
import dev.muster.api.Meta;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Derives Docker's events from changes of cluster objects. A change that a Docker client cannot see is not an event.
 * Pure.
 */
final class ClusterEvents {
    private static final List<Kind> KINDS =
            List.of(Kind.KIND_NETWORK, Kind.KIND_SECRET, Kind.KIND_CONFIG, Kind.KIND_SERVICE, Kind.KIND_NODE);

    private static final Set<String> LOCAL_TYPES = Set.of("container", "image", "volume");

    /**
     * One event.
     *
     * @param type the kind of the object
     * @param action create, update, remove or an automatic act, for cluster objects
     * @param attributes the object's name and, for an update, the changes worth reporting
     */
    record Event(String type, String action, String id, Map<String, String> attributes, Instant time) {
        /** Whether the event is about an object of this host, or about one of its containers in a network. */
        boolean local() {
            return LOCAL_TYPES.contains(type) || attributes.containsKey("container");
        }

        String scope() {
            return local() ? "local" : "swarm";
        }

        Json json() {
            Json attributesJson = Json.object();
            attributes.forEach(attributesJson::put);
            Json json = Json.object();
            if (type.equals("container") || type.equals("image")) {
                // Many clients still read these fields of the first API versions.
                json.put("status", action).put("id", id).some("from", attributes.getOrDefault("image", ""));
            }
            return json.put("Type", type)
                    .put("Action", action)
                    .put("Actor", Json.object().put("ID", id).put("Attributes", attributesJson))
                    .put("scope", scope())
                    .put("time", time.getEpochSecond())
                    .put("timeNano", time.getEpochSecond() * 1_000_000_000 + time.getNano());
        }
    }

    /**
     * An object as clients see it.
     *
     * @param json only an update needs it
     * @param details the values whose changes an update event reports
     */
    private record View(String name, Meta meta, Supplier<Json> json, Map<String, String> details) {
        View(Annotations annotations, Meta meta, Supplier<Json> json) {
            this(annotations.getName(), meta, json, Map.of());
        }

        /** The JSON without the fields that change with each write. */
        ObjectNode content() {
            return json.get().node().without(List.of("Version", "UpdatedAt"));
        }
    }

    private ClusterEvents() {}

    /** @param now the time to give to removal events */
    static List<Event> between(ClusterState before, ClusterState after, Touched touched, Instant now) {
        List<Event> events = new ArrayList<>();
        if (before.cluster().isEmpty()) {
            // The manager has just begun to read its log: these changes are not new.
            return events;
        }
        for (Kind kind : KINDS) {
            for (String id : ids(kind, before, after, touched)) {
                var key = new ObjectKey(kind, id);
                var old = before.object(key);
                var current = after.object(key);
                if (!old.equals(current)) {
                    event(key, old.flatMap(ClusterEvents::view), current.flatMap(ClusterEvents::view), now)
                            .ifPresent(events::add);
                }
            }
        }
        for (String id : ids(Kind.KIND_AUDIT, before, after, touched)) {
            var entry = after.audit().get(id);
            if (entry != null && !before.audit().containsKey(id)) {
                automatic(entry).ifPresent(events::add);
            }
        }
        events.sort(Comparator.comparing(Event::time));
        return events;
    }

    /** The past events that the state shows: each object's creation and last update, and the automatic acts. */
    static List<Event> since(ClusterState state, Instant since) {
        List<Event> events = new ArrayList<>();
        for (Kind kind : KINDS) {
            for (var object : state.objects(kind).entrySet()) {
                view(object.getValue()).ifPresent(view -> {
                    var key = new ObjectKey(kind, object.getKey());
                    var made = Timestamps.instant(view.meta().getCreatedAt());
                    var changed = Timestamps.instant(view.meta().getUpdatedAt());
                    if (!made.isBefore(since)) {
                        events.add(event(key, "create", view, Map.of(), made));
                    }
                    if (changed.isAfter(made) && !changed.isBefore(since)) {
                        events.add(event(key, "update", view, Map.of(), changed));
                    }
                });
            }
        }
        state.audit().values().stream()
                .flatMap(entry -> automatic(entry).stream())
                .filter(event -> !event.time().isBefore(since))
                .forEach(events::add);
        events.sort(Comparator.comparing(Event::time));
        return events;
    }

    /** The event for something that the managers did by themselves. Other audit entries are for admins only. */
    private static Optional<Event> automatic(AuditEntry entry) {
        if (entry.getCategory() != AuditEntry.Category.AUTOMATIC) {
            return Optional.empty();
        }
        return entry.getSubjectsList().stream()
                .findFirst()
                .map(subject -> new Event(
                        AuditText.type(subject),
                        AuditText.actionWords(entry).replace(' ', '_'),
                        subject.getId(),
                        new TreeMap<>(Map.of("name", subject.getName(), "reason", entry.getDetail())),
                        Timestamps.instant(entry.getMeta().getCreatedAt())));
    }

    private static SortedSet<String> ids(Kind kind, ClusterState before, ClusterState after, Touched touched) {
        if (!touched.everything()) {
            return touched.ids(kind);
        }
        SortedSet<String> all = new TreeSet<>(before.objects(kind).keySet());
        all.addAll(after.objects(kind).keySet());
        return all;
    }

    private static Optional<Event> event(ObjectKey key, Optional<View> before, Optional<View> after, Instant now) {
        if (after.isEmpty()) {
            return before.map(gone -> event(key, "remove", gone, Map.of(), now));
        }
        var current = after.get();
        if (before.isEmpty()) {
            var made = Timestamps.instant(current.meta().getCreatedAt());
            return Optional.of(event(key, "create", current, Map.of(), made));
        }
        return before.filter(old -> !old.content().equals(current.content()))
                .map(old -> event(
                        key,
                        "update",
                        current,
                        changes(old.details(), current.details()),
                        Timestamps.instant(current.meta().getUpdatedAt())));
    }

    private static Event event(ObjectKey key, String action, View object, Map<String, String> changes, Instant time) {
        Map<String, String> attributes = new TreeMap<>(changes);
        attributes.put("name", object.name());
        return new Event(ObjectKey.word(key.kind()), action, key.id(), attributes, time);
    }

    private static Map<String, String> changes(Map<String, String> before, Map<String, String> after) {
        Map<String, String> changes = new TreeMap<>();
        after.forEach((name, value) -> {
            String old = before.getOrDefault(name, "");
            if (!old.equals(value)) {
                changes.put(name + ".new", value);
                if (!old.isEmpty()) {
                    changes.put(name + ".old", old);
                }
            }
        });
        return changes;
    }

    /** Empty for an object that is being removed, and for kinds that have no events in Docker. */
    private static Optional<View> view(Message object) {
        return Optional.ofNullable(
                switch (object) {
                    case Service service
                    when !service.getPendingDelete() ->
                        new View(
                                service.getSpec().getAnnotations().getName(),
                                service.getMeta(),
                                () -> ObjectJson.service(service, Optional.empty()),
                                details(service));
                    case Network network
                    when !network.getPendingDelete() ->
                        new View(
                                network.getSpec().getAnnotations(),
                                network.getMeta(),
                                () -> ObjectJson.network(network));
                    case Node node ->
                        new View(
                                node.getDescription().getHostname(),
                                node.getMeta(),
                                () -> ObjectJson.node(node),
                                details(node));
                    case Secret secret ->
                        new View(secret.getSpec().getAnnotations(), secret.getMeta(), () -> ObjectJson.secret(secret));
                    case Config config ->
                        new View(config.getSpec().getAnnotations(), config.getMeta(), () -> ObjectJson.config(config));
                    default -> null;
                });
    }

    private static Map<String, String> details(Service service) {
        var spec = service.getSpec();
        Map<String, String> details = new TreeMap<>();
        details.put("image", spec.getTask().getContainer().getImage());
        if (Replicas.isReplicated(spec)) {
            details.put("replicas", Long.toString(Replicas.of(spec)));
        }
        if (service.hasUpdateStatus()) {
            var state = Json.word(service.getUpdateStatus().getState(), "");
            details.put("updatestate", state.replace('-', '_'));
        }
        return details;
    }

    private static Map<String, String> details(Node node) {
        Map<String, String> details = new TreeMap<>();
        details.put("availability", Json.word(node.getSpec().getAvailability(), "AVAILABILITY_"));
        details.put("role", Json.word(node.getSpec().getRole(), "ROLE_"));
        details.put("state", Json.word(node.getStatus().getState(), "NODE_"));
        if (node.hasManagerStatus()) {
            var manager = node.getManagerStatus();
            details.put("leader", Boolean.toString(manager.getLeader()));
            details.put("reachability", Json.word(manager.getReachability(), "REACHABILITY_"));
        }
        return details;
    }
}
