package dev.muster.manager.control.service;

import dev.muster.api.Annotations;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ServiceVersion;
import dev.muster.api.Timestamps;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.difference.Differences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The stored revisions of a service. A revision holds the task template. The number of tasks and the update settings
 * are not part of it, and stay unchanged when the service returns to a revision. Pure.
 */
public final class ServiceHistory {
    private static final int MAX_SCALINGS = 10;

    private ServiceHistory() {}

    /** The change with what the history needs to know of it: who made it, from which revision, and how it scaled. */
    static SpecChange recorded(ClusterState state, ChangeSetBuilder changes, SpecChange change) {
        var service = change.service().toBuilder();
        var revision = change.revision().map(ServiceRevision::toBuilder);
        var stored = state.service(service.getId());
        revision.ifPresent(created -> {
            changes.actor().ifPresent(created::setActor);
            created.setBasedOn(stored.map(Service::getRevision).orElse(0L));
        });
        long after = Replicas.of(service.getSpec());
        long before = stored.map(one -> Replicas.of(one.getSpec())).orElse(after);
        if (before != after) {
            if (service.getScalingsCount() >= MAX_SCALINGS) {
                service.removeScalings(0);
            }
            var scaling = service.addScalingsBuilder()
                    .setAt(Timestamps.of(changes.at()))
                    .setBefore(before)
                    .setAfter(after);
            changes.actor().ifPresent(scaling::setActor);
            revision.ifPresent(created -> scaling.setRevision(created.getRevision()));
        }
        return new SpecChange(service.build(), revision.map(ServiceRevision.Builder::build));
    }

    /** Newest first, each with its differences from the one that it replaced. */
    public static List<ServiceVersion> of(ClusterState state, Service service, boolean showsValues) {
        var differences = new Differences(
                id -> state.network(id).map(Names::of).orElse(id), id -> UsedPayload.version(state, id), showsValues);
        var revisions = state.revisions(service.getId()).values().stream()
                .sorted(Comparator.comparingLong(ServiceRevision::getRevision))
                .toList();
        var versions = new ArrayList<ServiceVersion>();
        for (var revision : revisions.reversed()) {
            var version = ServiceVersion.newBuilder()
                    .setRevision(revision.getRevision())
                    .setCreatedAt(revision.getMeta().getCreatedAt())
                    .setCurrent(revision.getRevision() == service.getRevision());
            if (!version.getCurrent()) {
                Rejections.of(service, revision.getRevision()).ifPresent(version::setRejected);
            }
            if (revision.hasActor()) {
                version.setActor(revision.getActor());
            }
            state.revision(service.getId(), replaced(revision))
                    .ifPresent(before -> version.addAllChanges(differences.between(spec(before), spec(revision))));
            service.getScalingsList().stream()
                    .filter(scaling -> scaling.getRevision() == revision.getRevision())
                    .forEach(scaling -> version.addChangesBuilder()
                            .setField("deploy.replicas")
                            .setBefore(Long.toString(scaling.getBefore()))
                            .setAfter(Long.toString(scaling.getAfter())));
            versions.add(version.build());
        }
        return versions;
    }

    /** After a rollback, this is not the next lower number. That one is only assumed if the revision names none. */
    private static long replaced(ServiceRevision revision) {
        return revision.getBasedOn() > 0 ? revision.getBasedOn() : revision.getRevision() - 1;
    }

    private static ServiceSpec spec(ServiceRevision revision) {
        return ServiceSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder()
                        .setName(revision.getServiceName())
                        .putAllLabels(revision.getServiceLabelsMap()))
                .setTask(revision.getTask())
                .setEndpoint(revision.getEndpoint())
                .build();
    }

    /**
     * The service's spec with the content of an earlier revision. The current registry credentials are used, if there
     * are any.
     */
    static ServiceSpec specAt(ClusterState state, Service service, long number) {
        var revision = state.revision(service.getId(), number)
                .orElseThrow(() -> ControlFailure.notFound(
                        "revision", Long.toUnsignedString(number) + " of service " + Names.of(service)));
        if (number == service.getRevision()) {
            throw ControlFailure.precondition(
                    "service " + Names.of(service) + " is at revision " + Long.toUnsignedString(number) + " already");
        }
        var now = service.getSpec();
        var spec = now.toBuilder().setTask(revision.getTask()).setEndpoint(revision.getEndpoint());
        spec.getAnnotationsBuilder().clearLabels().putAllLabels(revision.getServiceLabelsMap());
        spec.getTaskBuilder().setForceUpdate(now.getTask().getForceUpdate());
        var container = spec.getTaskBuilder().getContainerBuilder();
        if (now.getTask().getContainer().hasPull()) {
            container.setPull(now.getTask().getContainer().getPull());
        }
        return spec.build();
    }
}
