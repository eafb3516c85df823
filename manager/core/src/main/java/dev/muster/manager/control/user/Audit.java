package dev.muster.manager.control.user;

import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.AuditText;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.ListAuditResponse;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Hooks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;

/** Writes the audit log. Changes are recorded automatically; other actions are recorded with {@link #note}. */
public final class Audit {
    private static final Set<String> FILTERS = Set.of("actor", "address", "action", "kind", "object");

    private final Transactions transactions;

    public Audit(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Records an action that changes nothing else: a login, a shell, a revealed value. Never call it for a refused
     * request: those are recorded, within limits, where they are refused.
     * The action is one word, such as Login. The result is empty for success, and must never contain secrets.
     */
    public void note(AuditEntry entry) {
        transactions.note(entry);
    }

    /** The name of the service, if it has environment variables. Asks no other manager. */
    public Optional<String> serviceWithValues(String reference) {
        try {
            return Optional.of(Lookup.service(transactions.afterwards(), reference))
                    .filter(Audit::hasValues)
                    .map(Names::of);
        } catch (ControlFailure _) {
            return Optional.empty();
        }
    }

    /** The name of the object, if the reference is its id, as clients often send it. Asks no other manager. */
    public Optional<String> nameOf(String type, String id) {
        var state = transactions.afterwards();
        return switch (type) {
            case "service" -> state.service(id).map(Names::of);
            case "network" -> state.network(id).map(Names::of);
            case "secret" -> state.secret(id).map(Names::of);
            case "config" -> state.config(id).map(Names::of);
            case "node" -> state.node(id).map(one -> one.getDescription().getHostname());
            default -> Optional.empty();
        };
    }

    /** Whether any service has environment variables. Asks no other manager. */
    public boolean anyServiceHasValues() {
        return transactions.afterwards().services().values().stream().anyMatch(Audit::hasValues);
    }

    private static boolean hasValues(Service service) {
        return hasValues(service.getSpec()) || hasValues(service.getPreviousSpec());
    }

    private static boolean hasValues(ServiceSpec spec) {
        var container = spec.getTask().getContainer();
        return container.getEnvCount() > 0
                || (container.hasHooks() && Hooks.all(container.getHooks()).anyMatch(step -> step.getEnvCount() > 0));
    }

    public ListAuditResponse list(ListAuditRequest request) {
        var filters = Filters.of(request.getFiltersList(), FILTERS);
        var since = Timestamps.instant(request.getSince());
        long limit = request.getLimit() == 0 ? Long.MAX_VALUE : Integer.toUnsignedLong(request.getLimit());
        var entries = new ArrayList<>(transactions.read().audit().values()).reversed();
        var response = ListAuditResponse.newBuilder();
        entries.stream()
                .filter(entry ->
                        !Timestamps.instant(entry.getMeta().getCreatedAt()).isBefore(since))
                .filter(entry -> matches(filters, entry))
                .limit(limit)
                .forEach(response::addEntries);
        return response.build();
    }

    private static boolean matches(Filters filters, AuditEntry entry) {
        return filters.any("actor", name -> AuditText.actorNames(entry).stream().anyMatch(name::equalsIgnoreCase))
                && filters.exact("address", entry.getActor().getAddress())
                && filters.any(
                        "action", name -> AuditText.actionNames(entry).stream().anyMatch(name::equalsIgnoreCase))
                && filters.any(
                        "kind",
                        kind -> entry.getSubjectsList().stream()
                                .anyMatch(subject -> AuditText.type(subject).equalsIgnoreCase(kind)))
                && filters.any(
                        "object",
                        object -> entry.getSubjectsList().stream().anyMatch(subject -> isCalled(subject, object)));
    }

    private static boolean isCalled(AuditSubject subject, String object) {
        return subject.getName().equalsIgnoreCase(object) || subject.getId().equals(object);
    }
}
