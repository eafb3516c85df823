package dev.muster.manager.control.stack;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Bind mounts of paths beside a stack file, which exist only on the client's machine. Pure. */
final class RelativeBinds {
    private RelativeBinds() {}

    /** For those that are new to a service which may run on another machine. */
    static List<String> warnings(ClusterState state, ApplyStackRequest request) {
        var warnings = new ArrayList<String>();
        for (var spec : request.getStack().getServicesList()) {
            var deployed = state.serviceNamed(Names.of(spec)).map(Service::getSpec).stream()
                    .flatMap(RelativeBinds::sources)
                    .toList();
            var added = sources(spec)
                    .filter(request.getStack().getRelativeBindsList()::contains)
                    .filter(source -> !deployed.contains(source))
                    .distinct()
                    .toList();
            if (!added.isEmpty() && mayRunElsewhere(state, spec, request.getClientNode())) {
                warnings.add("service " + Names.of(spec) + ": " + String.join(", ", added)
                        + (added.size() == 1 ? " is" : " are")
                        + " not copied to the nodes: each mounts its own. Use a config, a volume or an image instead");
            }
        }
        return warnings;
    }

    private static Stream<String> sources(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream().map(Mount::getSource);
    }

    private static boolean mayRunElsewhere(ClusterState state, ServiceSpec spec, String clientNode) {
        var constraints = Constraints.of(spec.getTask().getPlacement().getConstraintsList());
        return state.nodes().values().stream()
                .anyMatch(node -> !node.getId().equals(clientNode) && constraints.matches(node));
    }
}
