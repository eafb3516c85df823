package dev.muster.manager.gate;

import dev.muster.api.FieldChange;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.Replicas;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.difference.Differences;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;

/**
 * Restricts a responder's update of a service. Clients send a whole spec, in which this role's values are hidden. So
 * the update is made from the stored spec, and takes only the number of tasks and the restart counter from the request.
 */
final class ResponderUpdate {
    private ResponderUpdate() {}

    /**
     * The request to carry out; the same one for higher roles.
     *
     * @throws ControlFailure if the request asks for more than its caller may do
     */
    static UpdateServiceRequest allowed(HttpCaller caller, Control control, UpdateServiceRequest request) {
        if (caller.role().includes(UserRole.OPERATOR) || request.getRollback()) {
            return request;
        }
        var service = control.services()
                .get(GetServiceRequest.newBuilder().setId(request.getId()).build())
                .getService();
        // A later version would let the spec that was read here overwrite a change that is being made now.
        if (request.getVersion() > service.getMeta().getVersion()
                || request.getVersion() <= service.getSpecChangedAfter()) {
            throw ControlFailure.outOfSequence();
        }
        var allowed = withCounts(service.getSpec(), request.getSpec());
        var others = differences(Visible.to(caller, allowed), request);
        if (!others.isEmpty()) {
            throw new ControlFailure(
                    RpcCode.PERMISSION_DENIED,
                    "changing " + String.join(", ", others) + " needs the role operator: " + caller.name()
                            + " is responder, and may scale, restart and roll back");
        }
        return UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(request.getVersion())
                .setSpec(allowed)
                .build();
    }

    private static ServiceSpec withCounts(ServiceSpec stored, ServiceSpec sent) {
        var spec = stored.toBuilder();
        if (Replicas.isReplicated(stored) && sent.getReplicated().hasReplicas()) {
            spec.getReplicatedBuilder().setReplicas(Replicas.of(sent));
        } else if (stored.hasReplicatedJob() && sent.getReplicatedJob().hasTotalCompletions()) {
            spec.getReplicatedJobBuilder().setTotalCompletions(Replicas.totalCompletions(sent.getReplicatedJob()));
        }
        spec.getTaskBuilder().setForceUpdate(sent.getTask().getForceUpdate());
        return spec.build();
    }

    /** What else the request would change. It is refused for these, so that nothing is left out in silence. */
    private static List<String> differences(ServiceSpec shown, UpdateServiceRequest request) {
        var sent = request.getSpec();
        var fields = new ArrayList<>(new Differences(id -> id, true)
                .between(shown, sent).stream().map(FieldChange::getField).toList());
        if (fields.isEmpty() && !shown.getAnnotations().equals(sent.getAnnotations())) {
            fields.add("the name or the labels");
        }
        if (shown.getModeCase() != sent.getModeCase()
                && !(Replicas.isReplicated(shown) && Replicas.isReplicated(sent))) {
            fields.add("the mode");
        }
        if (!request.getRegistryAuth().isEmpty()) {
            fields.add("the registry credentials");
        }
        return fields;
    }
}
