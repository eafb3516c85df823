package dev.muster.manager.control.gate;

import dev.muster.api.FieldChange;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.service.Replicas;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.VersionCheck;
import dev.muster.manager.control.stack.StackImages;
import dev.muster.manager.text.difference.Differences;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restricts a responder's or a deployer's update of a service. Clients send a whole spec, in which the values are hidden
 * from these roles. So the update is made from the stored spec, and takes from the request only the number of tasks, the
 * restart counter, and a deployer's image with its platforms and credentials.
 */
final class ResponderUpdate {
    private ResponderUpdate() {}

    /**
     * The request to carry out; the same one for higher roles.
     *
     * @throws ControlFailure if the request asks for more than its caller may do
     */
    static UpdateServiceRequest allowed(HttpCaller caller, Control control, UpdateServiceRequest request) {
        if (caller.role().includes(UserRole.OPERATOR)) {
            return request;
        }
        requireMayAccept(caller, request.getAcceptedList());
        var service = control.services()
                .get(GetServiceRequest.newBuilder().setId(request.getId()).build())
                .getService();
        // A later version would let what is checked here overwrite a change that is being made now.
        VersionCheck.require(request.getVersion(), service.getMeta(), service.getSpecChangedAfter());
        String name = service.getSpec().getAnnotations().getName();
        if (request.getRollback()) {
            refuseIfReaching(control.services().reaching().byRollback(request), "this rollback of " + name, caller);
            return request;
        }
        var allowed = withCounts(service.getSpec(), request.getSpec());
        var update = UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(request.getVersion())
                .setShowsConsequences(request.getShowsConsequences());
        boolean deploys = caller.role().includes(UserRole.DEPLOYER) && asksForImage(allowed, request);
        if (deploys) {
            refuseIfReaching(
                    control.services().reaching().byImage(service.getId()), "changing the image of " + name, caller);
            allowed = withImage(allowed, request.getSpec());
            update.setResolveImage(request.getResolveImage()).setRegistryAuth(request.getRegistryAuth());
        }
        var others = differences(Visible.to(caller, allowed), request.getSpec());
        if (!deploys && !request.getRegistryAuth().isEmpty()) {
            others.add("the registry credentials");
        }
        if (!others.isEmpty()) {
            var least = others.equals(List.of("image")) ? UserRole.DEPLOYER : UserRole.OPERATOR;
            throw ControlFailure.denied(Gate.needs("changing " + String.join(", ", others), least, caller));
        }
        return update.setSpec(deploys ? labelled(allowed) : allowed).build();
    }

    /** Only a role that may change mounts may put their data at risk. */
    static void requireMayAccept(HttpCaller caller, List<String> accepted) {
        if (!accepted.isEmpty() && !caller.role().includes(UserRole.OPERATOR)) {
            throw ControlFailure.denied(Gate.needs("accepting a risk to data", UserRole.OPERATOR, caller));
        }
    }

    private static void refuseIfReaching(Optional<String> reach, String what, HttpCaller caller) {
        if (reach.isPresent()) {
            throw ControlFailure.denied(what + " needs the role operator, because the service " + reach.get() + ": "
                    + caller.name() + " is " + caller.role().word() + ", and may not access a host");
        }
    }

    /** The same name counts too if it is to be looked up again: its tag may stand for other content now. */
    private static boolean asksForImage(ServiceSpec stored, UpdateServiceRequest request) {
        return request.getResolveImage()
                || !withImage(stored, request.getSpec()).getTask().equals(stored.getTask());
    }

    /** Clients send the platforms that they have found for the image, or none, so that the manager finds them. */
    private static ServiceSpec withImage(ServiceSpec stored, ServiceSpec sent) {
        var spec = stored.toBuilder();
        var task = spec.getTaskBuilder();
        task.getContainerBuilder().setImage(sent.getTask().getContainer().getImage());
        var platforms = sent.getTask().getPlacement().getPlatformsList();
        if (!platforms.equals(stored.getTask().getPlacement().getPlatformsList())) {
            task.getPlacementBuilder().clearPlatforms().addAllPlatforms(platforms);
        }
        if (stored.getAnnotations().containsLabels(StackImages.IMAGE_LABEL)) {
            spec.getAnnotationsBuilder()
                    .putLabels(
                            StackImages.IMAGE_LABEL,
                            sent.getAnnotations().getLabelsOrDefault(StackImages.IMAGE_LABEL, ""));
        }
        return spec.build();
    }

    /**
     * A deploy may keep the image of a service whose label has the image of the stack file. So the label must name the
     * deployer's image, or that image would stay in a deploy that adds access to the host.
     */
    private static ServiceSpec labelled(ServiceSpec spec) {
        if (!spec.getAnnotations().containsLabels(StackImages.IMAGE_LABEL)) {
            return spec;
        }
        var labelled = spec.toBuilder();
        labelled.getAnnotationsBuilder()
                .putLabels(
                        StackImages.IMAGE_LABEL, spec.getTask().getContainer().getImage());
        return labelled.build();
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
    private static List<String> differences(ServiceSpec shown, ServiceSpec sent) {
        var fields = new ArrayList<>(new Differences(id -> id, true)
                .between(shown, sent).stream().map(FieldChange::getField).toList());
        if (fields.isEmpty() && !shown.getAnnotations().equals(sent.getAnnotations())) {
            fields.add("the name or the labels");
        }
        if (shown.getModeCase() != sent.getModeCase()
                && !(Replicas.isReplicated(shown) && Replicas.isReplicated(sent))) {
            fields.add("the mode");
        }
        return fields;
    }
}
