package dev.muster.manager.control.service;

import dev.muster.api.Names;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.service.Canaries;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.revision.CanaryTrial;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/** What users may do with a service that has canaries. Methods throw {@link ControlFailure}. Pure. */
final class CanaryRules {
    private CanaryRules() {}

    static Service promoted(Service service, PromoteServiceRequest request, Instant now) {
        if (!Canaries.isOpen(service)) {
            throw refusal(
                    service,
                    "has no canaries to promote: they start when a service with the label muster.canary is updated");
        }
        if (request.getRun() != 0 && request.getRun() != service.getCanary().getRun()) {
            throw refusal(service, "has been updated again: check its new canaries first");
        }
        if (!service.hasStopped() && !service.getCanary().hasRunningSince()) {
            throw refusal(service, "cannot be promoted before all its canaries run and have opened their ports");
        }
        return StoppedServices.withoutUpdate(CanaryTrial.promoted(service, now));
    }

    /** Ports and addresses belong to the whole service, so the stable tasks would lose their clients during the trial. */
    static void requireStableTasksReachable(Service service) {
        if (Canaries.isOpen(service)
                && !entrances(service.getSpec()).containsAll(entrances(service.getPreviousSpec()))) {
            throw refusal(
                    service,
                    "would lose a port or network that its old tasks need while the canaries run:"
                            + " make this change without the label muster.canary, then add the label again");
        }
    }

    private static Set<String> entrances(ServiceSpec spec) {
        var all = new HashSet<String>();
        spec.getEndpoint()
                .getPortsList()
                .forEach(
                        port -> all.add(port.getTargetPort() + "/" + port.getProtocol() + "/" + port.getPublishMode()));
        RouteLabels.ports(spec).forEach(port -> all.add("route " + port));
        spec.getTask().getNetworksList().forEach(network -> all.add(network.getTarget()));
        return all;
    }

    private static ControlFailure refusal(Service service, String problem) {
        return ControlFailure.precondition("service " + Names.of(service) + " " + problem);
    }
}
