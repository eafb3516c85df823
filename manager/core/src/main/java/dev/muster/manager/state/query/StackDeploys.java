package dev.muster.manager.state.query;

import dev.muster.api.Annotations;
import dev.muster.api.DeployRecord;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.stack.convert.Namespace;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the recorded deploys of stacks. Pure. */
public final class StackDeploys {
    private StackDeploys() {}

    public static String id(String stack, long number) {
        return stack + "/" + number;
    }

    /** The stack of a deploy with this id. */
    public static String stackOf(String id) {
        return id.substring(0, id.lastIndexOf('/'));
    }

    /** Empty if it belongs to none. */
    public static String stackOf(Service service) {
        return service.getSpec().getAnnotations().getLabelsOrDefault(Namespace.LABEL, "");
    }

    public static Optional<DeployRecord> withId(ClusterState state, String id) {
        return state.object(new ObjectKey(Kind.KIND_DEPLOY, id)).map(DeployRecord.class::cast);
    }

    /** Newest first. */
    public static List<DeployRecord> of(ClusterState state, String stack) {
        return state.objects(Kind.KIND_DEPLOY).subMap(stack + "/", stack + "0").values().stream()
                .map(DeployRecord.class::cast)
                .sorted(Comparator.comparingLong(DeployRecord::getNumber).reversed())
                .toList();
    }

    /** Whether a rollback of its stack may need this version of a secret or config. */
    public static boolean keep(ClusterState state, Annotations annotations, String payloadId) {
        return of(state, annotations.getLabelsOrDefault(Namespace.LABEL, "")).stream()
                .flatMap(deploy -> deploy.getPayloadsList().stream())
                .anyMatch(payload -> payload.getId().equals(payloadId));
    }

    /** The same for all services that run one build, whatever they call it. */
    public static String image(ServiceSpec spec) {
        return ImageBuilds.digest(spec).orElse(spec.getTask().getContainer().getImage());
    }
}
