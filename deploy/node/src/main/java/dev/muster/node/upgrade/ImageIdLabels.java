package dev.muster.node.upgrade;

import dev.muster.api.ChangeSet;
import dev.muster.api.DeployRecord;
import dev.muster.api.FeatureLevel;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.loop.Conversion;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Moves the id of a local image from the container label in which version 0.1.0 kept it to its field. A service and all
 * its revisions get the same form, so none of its tasks becomes outdated.
 */
final class ImageIdLabels implements Conversion {
    @Override
    public int level() {
        return FeatureLevel.V0_3_0;
    }

    @Override
    public Stream<ChangeSet> changes(ClusterState state, Instant now) {
        var deploys = state.objects(Kind.KIND_DEPLOY).values().stream().map(DeployRecord.class::cast);
        return Stream.of(
                        Rewrites.ofRevisions(state, ImageIdLabels::revision),
                        Rewrites.of(state.services().values().stream(), ImageIdLabels::service),
                        Rewrites.of(deploys, ImageIdLabels::deploy))
                .flatMap(changes -> changes);
    }

    private static ServiceRevision revision(ServiceRevision revision) {
        var spec = ServiceSpec.newBuilder().setTask(revision.getTask()).build();
        return hasLabel(spec)
                ? revision.toBuilder().setTask(withIdInField(spec).getTask()).build()
                : revision;
    }

    private static Service service(Service service) {
        var converted = service.toBuilder();
        if (hasLabel(service.getSpec())) {
            converted.setSpec(withIdInField(service.getSpec()));
        }
        if (hasLabel(service.getPreviousSpec())) {
            converted.setPreviousSpec(withIdInField(service.getPreviousSpec()));
        }
        return converted.build();
    }

    private static DeployRecord deploy(DeployRecord deploy) {
        var converted = deploy.toBuilder();
        var specs = deploy.getSpec().getServicesList();
        for (int i = 0; i < specs.size(); i++) {
            converted.getSpecBuilder().setServices(i, withIdInField(specs.get(i)));
        }
        return converted.build();
    }

    private static boolean hasLabel(ServiceSpec spec) {
        return spec.getTask().getContainer().containsLabels(ImageBuilds.ID_LABEL);
    }

    private static ServiceSpec withIdInField(ServiceSpec spec) {
        return ImageBuilds.withId(spec, ImageBuilds.id(spec));
    }

    /** The spec as version 0.1.0 stored it. */
    static ServiceSpec withIdInLabel(ServiceSpec spec) {
        var old = spec.toBuilder();
        ImageBuilds.id(spec)
                .ifPresent(id -> old.getTaskBuilder()
                        .getContainerBuilder()
                        .clearImageId()
                        .putLabels(ImageBuilds.ID_LABEL, id));
        return old.build();
    }
}
