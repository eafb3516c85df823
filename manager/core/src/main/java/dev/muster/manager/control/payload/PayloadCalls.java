package dev.muster.manager.control.payload;

import com.google.protobuf.Message;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.control.route.RouteAdmission;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.state.write.Writer;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The logic that the calls for secrets and for configs share. Results still have their data. Any thread.
 *
 * @param type {@code Secret} or {@code Config}
 */
record PayloadCalls<T extends Message>(
        Class<T> type, Kind kind, Transactions transactions, InstantSource clock, RandomGenerator random) {
    static final Set<String> FILTERS = Set.of("id", "name", "names", "label");

    /** @param services the names of the services that move to a new version, by id */
    record Updated<T>(T object, Map<String, String> services, List<String> warnings) {}

    T create(Message spec) {
        Payload.check(spec);
        var wanted = Payload.of(Ids.create(random), spec);
        wanted.requireLabels(Map.of());
        return write("Create", (state, changes) -> {
            var name = wanted.annotations().getName();
            if (state.idNamed(kind, name).isPresent()) {
                throw ControlFailure.exists(ObjectKey.word(kind) + " " + name + " already exists");
            }
            return new PayloadVersions(state, changes).create(wanted);
        });
    }

    /** @param earlier whether the list includes earlier versions */
    boolean isListed(T object, Filters filters, boolean earlier) {
        var payload = new Payload(object);
        var annotations = payload.annotations();
        return (earlier || !Names.isEarlierVersion(annotations.getName()))
                && filters.prefix("id", payload.key().id())
                && filters.namePrefix("name", annotations.getName())
                && filters.exact("names", annotations.getName())
                && filters.labels("label", annotations.getLabelsMap());
    }

    /** The same calls for one request. */
    PayloadCalls<T> reportingTo(ChangeReport report) {
        return new PayloadCalls<>(type, kind, transactions.reportingTo(report), clock, random);
    }

    /** Without {@code replace}, only the labels may change. */
    Updated<T> update(String reference, long version, Message spec, boolean replace) {
        var requested = Payload.of("", spec);
        return replace ? replace(reference, version, requested) : relabel(reference, version, requested);
    }

    private Updated<T> relabel(String reference, long version, Payload requested) {
        var written = write("Update", (state, changes) -> {
            var stored = find(state, reference);
            requireVersion(stored, version);
            if (!stored.differsOnlyInLabels(requested)) {
                throw ControlFailure.invalid("only updates to Labels are allowed");
            }
            requested.requireLabels(stored.annotations().getLabelsMap());
            var relabelled = stored.withLabelsOf(requested);
            changes.update(relabelled.object());
            return relabelled;
        });
        return updated(written, version, Map.of());
    }

    private Updated<T> replace(String reference, long version, Payload requested) {
        var id = Ids.create(random);
        var services = new TreeMap<String, String>();
        var written = write("Update", (state, changes) -> {
            var stored = find(state, reference);
            PayloadUse.requireNewest(ObjectKey.word(kind), stored.annotations().getName());
            requireVersion(stored, version);
            var wanted = stored.specReplacedBy(requested);
            Payload.check(wanted);
            requested.requireLabels(stored.annotations().getLabelsMap());
            var versions = new PayloadVersions(state, changes);
            var current = versions.put(stored, Payload.of(id, wanted));
            new RouteAdmission(state, versions.secrets(), Set.of(), clock.instant()).require(List.of());
            versions.followRolledBack(current);
            services.clear();
            services.putAll(versions.updateFollowers(clock.instant()));
            return current;
        });
        return updated(written, version, services);
    }

    private Updated<T> updated(T written, long versionBefore, Map<String, String> services) {
        if (StoredObjects.meta(written).getVersion() == versionBefore) {
            return new Updated<>(written, services, List.of());
        }
        var warning = UndoneChanges.ofObject(transactions.afterwards(), new Payload(written).annotations());
        return new Updated<>(written, services, warning.stream().toList());
    }

    void remove(String reference) {
        transactions.commit("Remove" + type.getSimpleName(), (state, changes) -> {
            var stored = find(state, reference);
            PayloadUse.requireNone(state, stored, Set.of());
            changes.delete(stored.object());
            return stored;
        });
    }

    private Payload find(ClusterState state, String reference) {
        return new Payload(
                kind == Kind.KIND_SECRET ? Lookup.secret(state, reference) : Lookup.config(state, reference));
    }

    private static void requireVersion(Payload stored, long version) {
        if (StoredObjects.meta(stored.object()).getVersion() != version) {
            throw ControlFailure.outOfSequence();
        }
    }

    /** Returns the object as currently stored, or as it was written if it has been removed since. */
    private T write(String verb, Writer.Decision<Payload> decision) {
        var written = transactions.write(
                verb + type.getSimpleName(),
                type,
                (state, changes) -> type.cast(decision.decide(state, changes).object()));
        return type.cast(
                transactions.afterwards().object(StoredObjects.key(written)).orElse(written));
    }
}
