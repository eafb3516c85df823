package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.DeployRecord;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.service.revision.Dirtiness;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.query.StackDeploys;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImageIdLabelsTest {
    private final ControlFixture fixture = new ControlFixture();

    private static ServiceSpec spec(String name, String id) {
        var spec = ControlFixture.spec(name, "app:1");
        spec.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, "s");
        spec.getTaskBuilder().getContainerBuilder().setImageId(id).putLabels(StackCheck.NAMESPACE_LABEL, "s");
        return spec.build();
    }

    private static ServiceSpec old(String name, String id) {
        return ImageIdLabels.withIdInLabel(spec(name, id));
    }

    private void create(ServiceSpec... specs) {
        fixture.change(changes -> {
            for (var spec : specs) {
                var change = SpecChange.created(Names.of(spec), spec, fixture.now);
                changes.create(change.service()).create(change.revision().orElseThrow());
            }
            return changes;
        });
    }

    private void update(ServiceSpec spec) {
        var change = SpecChange.updated(service(Names.of(spec)), spec, fixture.now);
        fixture.change(changes ->
                changes.update(change.service()).create(change.revision().orElseThrow()));
    }

    private Service service(String name) {
        return fixture.state().serviceNamed(name).orElseThrow();
    }

    private ServiceRevision revision(String name, long number) {
        return fixture.state().revision(name, number).orElseThrow();
    }

    private void convert() {
        fixture.now = fixture.now.plusSeconds(3600);
        ConvertedState.convert(fixture, new ImageIdLabels());
    }

    @Test
    void allSpecsGetTheFieldAndKeepTheirTimes() {
        create(old("s_web", "sha256:1"));
        update(old("s_web", "sha256:2"));
        var deploy = DeployRecord.newBuilder().setId("s/1").setStack("s").setNumber(1);
        deploy.getSpecBuilder().addServices(old("s_web", "sha256:2"));
        fixture.change(changes -> changes.create(deploy.build()));

        convert();

        assertThat(service("s_web").getSpec()).isEqualTo(spec("s_web", "sha256:2"));
        assertThat(service("s_web").getPreviousSpec()).isEqualTo(spec("s_web", "sha256:1"));
        assertThat(revision("s_web", 1).getTask())
                .isEqualTo(spec("s_web", "sha256:1").getTask());
        assertThat(StackDeploys.of(fixture.state(), "s").getFirst().getSpec().getServicesList())
                .containsExactly(spec("s_web", "sha256:2"));
        assertThat(List.of(
                        service("s_web").getMeta().getUpdatedAt(),
                        revision("s_web", 1).getMeta().getCreatedAt()))
                .containsOnly(Timestamps.of(ControlFixture.NOW));
    }

    @Test
    void neitherTheConversionNorTheSameDeployMakesATaskOutdated() {
        var first = old("s_web", "sha256:1");
        create(first);
        var task = Task.newBuilder()
                .setId("t1")
                .setServiceId("s_web")
                .setRevision(1)
                .setSlot(1)
                .setDesiredState(TaskState.TASK_RUNNING);
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        fixture.change(changes -> changes.create(task.build()));
        var labelled = first.toBuilder();
        labelled.getAnnotationsBuilder().putLabels("team", "a");
        update(labelled.build());

        convert();
        assertThat(Dirtiness.dirty(fixture.state(), service("s_web"), task.build()))
                .isFalse();

        var inFile = ImageBuilds.withId(labelled.build(), Optional.empty());
        fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setResolveImage(ApplyStackRequest.ResolveImage.NEVER)
                        .setStack(StackSpec.newBuilder().setNamespace("s").addServices(inFile))
                        .build());
        assertThat(service("s_web").getRevision()).isEqualTo(2);
    }

    @Test
    void theVersionsOfRevisionsStillTellTheirDeploysAndTheirOrder() {
        create(old("s_web", "sha256:1"), spec("s_db", ""));
        update(spec("s_db", "sha256:2"));
        create(spec("s_other", ""));
        var other = revision("s_other", 1);

        convert();

        assertThat(revision("s_db", 1).getMeta().getVersion())
                .isEqualTo(revision("s_web", 1).getMeta().getVersion())
                .isLessThan(revision("s_db", 2).getMeta().getVersion());
        assertThat(revision("s_other", 1)).isEqualTo(other);
    }
}
