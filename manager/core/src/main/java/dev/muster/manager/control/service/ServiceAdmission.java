package dev.muster.manager.control.service;

import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.schedule.ScheduledJobs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.index.Selections;
import dev.muster.manager.storage.VolumePolicies;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks a service's spec against the other services. Settings that the service already has are not refused: a service
 * that could not be created today can still be scaled, repaired and relabelled. Pure.
 *
 * @param services the services after the change; may include the one being checked
 * @param publishing at least those of them that have ports
 * @param references the objects that the specs refer to
 * @param ingress whether there will be a network for published ports
 * @param slots the sum of the slots that the services ask for
 */
public record ServiceAdmission(
        ClusterState state,
        Collection<Service> services,
        Collection<Service> publishing,
        References references,
        boolean ingress,
        long slots) {
    public ServiceAdmission(ClusterState state, Collection<Service> services, References references, boolean ingress) {
        this(
                state,
                services,
                services,
                references,
                ingress,
                services.stream().mapToLong(Selections::slots).sum());
    }

    /** Checks against the existing services and networks. */
    public static ServiceAdmission beside(ClusterState state) {
        return new ServiceAdmission(
                state,
                state.services().values(),
                state.selections().publishingServices().values(),
                References.to(state),
                state.selections().ingress().isPresent(),
                state.selections().slots());
    }

    /**
     * Refuses a spec that the cluster cannot run.
     *
     * @param spec with its references filled in
     * @param stored the current service; empty if it is new
     */
    public void require(ServiceSpec spec, Optional<Service> stored) {
        if (stored.isEmpty()) {
            MigrationGuards.requireNoWriterInSwarm(state, spec);
            MigrationGuards.requireNotLeft(state, spec);
        }
        requireExceptListeners(spec, stored);
        ControlFailure.check(LabelPlace.refusal(
                spec,
                stored.map(service -> List.of(service.getSpec(), service.getPreviousSpec()))
                        .orElse(List.of())));
        PublishedPorts.requireNoListener(
                state,
                spec.getEndpoint(),
                stored.orElse(Service.getDefaultInstance()).getSpec().getEndpoint());
    }

    /** Likewise, for a service that takes its ports and its data over from Docker Swarm. */
    public void requireExceptListeners(ServiceSpec spec, Optional<Service> stored) {
        var before = stored.map(Service::getSpec).orElse(ServiceSpec.getDefaultInstance());
        if (!runsTheSame(spec, before)) {
            NodeRules.check(spec, references);
        }
        var tolerated = problems(before);
        for (var problem : problems(spec)) {
            if (!tolerated.contains(problem)) {
                throw ControlFailure.invalid(problem);
            }
        }
        ControlFailure.check(() -> ServiceSpecCheck.predefinedNetworks(spec));
        PublishedPorts.requireFree(
                spec.getEndpoint(), stored.map(Service::getId).orElse(""), publishing);
        PublishedPorts.requireNotOwn(state, spec.getEndpoint(), before.getEndpoint());

        if (!ingress && Networks.needsIngress(spec) && !Networks.needsIngress(before)) {
            throw ControlFailure.precondition("service needs ingress network, but no ingress network is present:"
                    + " create one with 'network create --driver overlay --ingress NAME', or publish in host mode");
        }
        if (hasUnreachableRoute(spec) && !hasUnreachableRoute(before)) {
            throw ControlFailure.invalid("a route cannot reach a service in network host or none");
        }
        TaskLimit.require(state, services, slots, spec, stored);
    }

    private static Set<String> problems(ServiceSpec spec) {
        var problems = new LinkedHashSet<>(ServiceSpecCheck.problemsOfNames(spec));
        problems.addAll(VolumePolicies.problems(spec));
        Labels.problems(spec).forEach(problems::add);
        ScheduledJobs.LABEL.problem(spec).ifPresent(problems::add);
        return problems;
    }

    private static boolean hasUnreachableRoute(ServiceSpec spec) {
        var networks = PredefinedNetwork.of(spec);
        return (networks.contains(PredefinedNetwork.HOST) || networks.contains(PredefinedNetwork.NONE))
                && !RouteLabels.ports(spec).isEmpty();
    }

    private static boolean runsTheSame(ServiceSpec spec, ServiceSpec before) {
        return ServiceSpecCheck.withoutCredentials(spec.getTask().getContainer())
                        .equals(ServiceSpecCheck.withoutCredentials(
                                before.getTask().getContainer()))
                && spec.getTask().getLogDriver().equals(before.getTask().getLogDriver());
    }
}
