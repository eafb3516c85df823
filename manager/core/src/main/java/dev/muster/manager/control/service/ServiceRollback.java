package dev.muster.manager.control.service;

import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.VersionCheck;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A user's rollback of a service, to its previous spec or to a revision. Pure. */
record ServiceRollback(ClusterState state, Service service, UpdateServiceRequest request) {
    static ServiceRollback of(ClusterState state, UpdateServiceRequest request) {
        var service = Lookup.service(state, request.getId());
        VersionCheck.require(request.getVersion(), service.getMeta(), service.getSpecChangedAfter());
        return new ServiceRollback(state, service, request);
    }

    /** @param check resolves the references of a spec, or refuses it */
    SpecChange change(UnaryOperator<ServiceSpec> check, Instant now) {
        long revision = request.getToRevision();
        var content = content();
        if (!request.getCurrentContent()) {
            EarlierContent.requireNoneGone(
                    content.gone(),
                    "muster service rollback --current-content " + (revision == 0 ? "" : "--to " + revision + " ")
                            + Names.of(service));
        }
        var spec = check.apply(request.getCurrentContent() ? content.byName() : content.target());
        // With other versions than it had, the previous spec needs a new revision.
        return revision == 0 && UsedPayload.of(spec).equals(UsedPayload.of(content.target()))
                ? SpecChange.rolledBack(service, now).orElseThrow()
                : SpecChange.rolledBackTo(service, revision == 0 ? service.getPreviousRevision() : revision, spec, now);
    }

    /** @param after the spec that the change gives the service */
    List<String> warnings(ServiceSpec after) {
        return Stream.concat(content().gone().stream(), new EarlierContent(state, after).notes().stream())
                .toList();
    }

    private EarlierContent content() {
        if (request.getToRevision() != 0) {
            return new EarlierContent(state, ServiceHistory.specAt(state, service, request.getToRevision()));
        }
        if (!service.hasPreviousSpec()) {
            throw ControlFailure.precondition("service " + request.getId() + " does not have a previous spec");
        }
        return new EarlierContent(state, SpecChange.previous(service));
    }
}
