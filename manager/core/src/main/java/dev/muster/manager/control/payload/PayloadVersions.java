package dev.muster.manager.control.payload;

import dev.muster.api.Config;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.References;
import dev.muster.manager.control.service.ServiceAdmission;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.control.service.UsedPayload;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.settings.ClusterSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gives secrets and configs new content, although each stored version is immutable. The new version takes over the
 * name. The old version is renamed to NAME@VERSION, and stays for the tasks and rollbacks that need it. Services that
 * refer to the name move to the new version in a normal update. One thread, for one change set.
 */
public final class PayloadVersions {
    private final ClusterState state;
    private final ChangeSetBuilder changes;
    private final List<Secret> secrets = new ArrayList<>();
    private final List<Config> configs = new ArrayList<>();

    /** Maps each other version of an updated secret or config to the id of the version that now has the name. */
    private final Map<ObjectKey, String> successors = new HashMap<>();

    public PayloadVersions(ClusterState state, ChangeSetBuilder changes) {
        this.state = state;
        this.changes = changes;
    }

    /** The new secrets, and those that got their name back. */
    public List<Secret> secrets() {
        return secrets;
    }

    /** Like {@link #secrets}, for configs. */
    public List<Config> configs() {
        return configs;
    }

    /** Adds a payload whose name is free, with a version number that no stored version of that name has. */
    public Payload create(Payload wanted) {
        long latest = earlier(state, wanted).stream()
                .mapToLong(Payload::version)
                .max()
                .orElse(0);
        var created = latest == 0 ? wanted : wanted.with(wanted.annotations(), latest + 1);
        changes.create(created.object());
        note(created);
        return created;
    }

    /**
     * Changes the payload stored under a name to the wanted one.
     *
     * @param stored the version that has the name now
     * @param wanted has the same name, and a new id in case one is needed
     * @return the version that has the name afterwards: {@code stored} if nothing differs
     */
    public Payload put(Payload stored, Payload wanted) {
        if (!stored.content().equals(wanted.content())) {
            var earlier = earlier(state, stored);
            var current = replace(stored, wanted, earlier);
            successors.put(stored.key(), current.key().id());
            follow(earlier, current);
            return current;
        }
        if (stored.annotations().getLabelsMap().equals(wanted.annotations().getLabelsMap())) {
            return stored;
        }
        var name = stored.annotations().getName();
        var relabelled =
                stored.with(wanted.annotations().toBuilder().setName(name).build(), stored.version());
        changes.update(relabelled.object());
        return relabelled;
    }

    /** Also updates services that were rolled back to an earlier version, even if the content has not changed now. */
    void followRolledBack(Payload current) {
        follow(earlier(state, current), current);
    }

    private void follow(List<Payload> earlier, Payload current) {
        earlier.forEach(version -> successors.put(version.key(), current.key().id()));
    }

    private Payload replace(Payload stored, Payload wanted, List<Payload> earlier) {
        if (wanted.object() instanceof Secret secret) {
            var flag = ClusterSettings.urlFlag(state.cluster(), secret);
            var problem = switch (flag) {
                case "" -> Optional.<String>empty();
                case "--notify" -> Receivers.problem(secret);
                default -> Webhooks.problem(secret);
            };
            if (problem.isPresent()) {
                throw ControlFailure.invalid(
                        "secret " + stored.annotations().getName() + " is in use by " + flag + ": " + problem.get());
            }
        }
        // First, so that the name is free.
        changes.update(stored.retired().object());
        // If a user has rolled back to the old content and now deploys that content again, nothing restarts.
        var same = earlier.stream()
                .filter(version -> version.content().equals(wanted.content()))
                .findFirst();
        var current = same.orElse(wanted).with(wanted.annotations(), stored.version() + 1);
        if (same.isPresent()) {
            changes.update(current.object());
        } else {
            changes.create(current.object());
        }
        note(current);
        return current;
    }

    private void note(Payload current) {
        if (current.object() instanceof Secret secret) {
            secrets.add(secret);
        } else if (current.object() instanceof Config config) {
            configs.add(config);
        }
    }

    static List<Payload> earlier(ClusterState state, Payload payload) {
        var kind = payload.key().kind();
        return state.earlierVersions(kind, payload.annotations().getName()).stream()
                .map(id -> new Payload(state.object(new ObjectKey(kind, id)).orElseThrow()))
                .toList();
    }

    /** The specs of the services that move to the new versions; unchanged specs are left out. */
    public List<ServiceSpec> followers() {
        var users = new TreeMap<String, Service>();
        successors.keySet().forEach(version -> users.putAll(state.servicesUsing(version)));
        return users.values().stream()
                .filter(service -> !service.getPendingDelete())
                .map(Service::getSpec)
                .filter(spec -> !follow(spec).equals(spec))
                .map(this::follow)
                .toList();
    }

    private ServiceSpec follow(ServiceSpec spec) {
        return UsedPayload.withIds(
                spec,
                used -> used.id().isEmpty() || Names.isEarlierVersion(used.name())
                        ? used.id()
                        : successors.getOrDefault(new ObjectKey(used.kind(), used.id()), used.id()));
    }

    /** Updates the services that use the changed payloads, and returns their names by id. */
    Map<String, String> updateFollowers(Instant now) {
        var updated = new TreeMap<String, String>();
        var references = References.to(state).before(List.of(), secrets, configs);
        var admission = new ServiceAdmission(
                state,
                state.services().values(),
                references,
                state.selections().ingress().isPresent());
        for (var spec : followers()) {
            var name = Names.of(spec);
            StackCheck.within("service " + name, () -> {
                var service = state.serviceNamed(name).orElseThrow();
                var resolved = references.resolve(spec);
                admission.require(resolved, Optional.of(service));
                Services.put(state, changes, Services.changed(state, service, resolved, now));
                updated.put(service.getId(), name);
            });
        }
        return updated;
    }
}
