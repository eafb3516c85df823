package dev.muster.manager.control.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.GlobalMode;
import dev.muster.api.PreStartStatus;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscaledCountTest {
    private static final String RANGE = "min=3,max=10,cpu=0.5";

    private final ControlFixture fixture = new ControlFixture();

    private static ServiceSpec.Builder spec(String image, String label) {
        var spec = ControlFixture.spec("s_web", image);
        spec.getAnnotationsBuilder().putLabels("muster.autoscale", label);
        return spec;
    }

    private ApplyStackResponse deploy(ServiceSpec.Builder spec, boolean dryRun) {
        return fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(StackSpec.newBuilder().setNamespace("s").addServices(spec))
                        .setResolveImage(ApplyStackRequest.ResolveImage.NEVER)
                        .setDryRun(dryRun)
                        .build());
    }

    private Service web() {
        return fixture.state().serviceNamed("s_web").orElseThrow();
    }

    private long replicas() {
        return Replicas.of(web().getSpec());
    }

    private ServiceSpec.Builder scaled(int replicas) {
        return web().getSpec().toBuilder()
                .setReplicated(ReplicatedMode.newBuilder().setReplicas(replicas));
    }

    private void step(int replicas) {
        fixture.change(changes ->
                changes.update(web().toBuilder().setSpec(scaled(replicas)).build()));
    }

    private List<String> update(UpdateServiceRequest.Builder request) {
        request.setId("s_web").setVersion(web().getMeta().getVersion());
        return fixture.control.services().update(request.build()).getWarningsList();
    }

    @Test
    void deploysKeepTheCountWithinTheRange() {
        deploy(spec("web:1", RANGE), false);
        assertThat(replicas()).isEqualTo(3);
        step(7);
        var diff = deploy(spec("web:1", RANGE), true);
        assertThat(diff.getActions(0).getAction()).isEqualTo(StackAction.Action.UNCHANGED);
        assertThat(diff.getWarningsList()).singleElement().asString().contains("autoscaled", "is 7, not 2");
        assertThat(deploy(spec("web:2", RANGE).clearReplicated(), false).getWarningsList())
                .isEmpty();
        assertThat(replicas()).isEqualTo(7);
        deploy(spec("web:2", "max=5,cpu=1"), false);
        assertThat(replicas()).isEqualTo(5);
        deploy(ControlFixture.spec("s_web", "web:2"), false);
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void scalingAndRollbacksKeepTheCount() {
        fixture.service(spec("web:1", RANGE));
        update(UpdateServiceRequest.newBuilder().setSpec(spec("web:2", RANGE)));
        step(7);
        assertThat(update(UpdateServiceRequest.newBuilder().setSpec(scaled(0))))
                .singleElement()
                .asString()
                .contains("is 7, not 0", "service stop");
        update(UpdateServiceRequest.newBuilder().setRollback(true));
        assertThat(web().getRevision()).isOne();
        update(UpdateServiceRequest.newBuilder().setRollback(true).setToRevision(2));
        assertThat(replicas()).isEqualTo(7);
    }

    @Test
    void warnsOfMoreCoresThanAnyNodeHas() {
        var node = fixture.state().node(ControlFixture.WORKER).orElseThrow().toBuilder();
        node.getDescriptionBuilder().getResourcesBuilder().setNanoCpus(2_000_000_000L);
        fixture.change(changes -> changes.update(node.build()));
        assertThat(deploy(spec("web:1", "max=2,cpu=1.5"), false).getWarningsList())
                .isEmpty();
        var percent = spec("web:1", "max=2,cpu=70");
        assertThat(deploy(percent, true).getWarningsList())
                .isEqualTo(update(UpdateServiceRequest.newBuilder().setSpec(percent)))
                .singleElement()
                .asString()
                .contains("write cpu=0.7");
    }

    @Test
    void scalingDoesNotRepeatAFailedPreStart() {
        var spec = spec("web:1", RANGE);
        Specs.addPreStart(spec).addCommand("migrate");
        fixture.service(spec);
        var failed = PreStartStatus.newBuilder().setState(PreStartStatus.State.FAILED);
        fixture.change(
                changes -> changes.update(web().toBuilder().setPreStart(failed).build()));
        update(UpdateServiceRequest.newBuilder().setSpec(scaled(9)));
        assertThat(Hooks.hasFailed(web())).isTrue();
        update(UpdateServiceRequest.newBuilder().setSpec(web().getSpec()));
        assertThat(Hooks.hasFailed(web())).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cpu=0.5                | max is missing
            max=3                  | add cpu=0.5 or requests=200
            min=0,max=3,cpu=0.5    | invalid min
            min=4,max=3,cpu=0.5    | max must be at least min
            max=3,cpu=50%          | such as 0.5
            max=3,cpu=0            | at least 0.01
            max=3,cpu=0.9          | raise the limit
            max=3,requests=5       | add the label muster.route
            max=3,memory=1g        | invalid option
            max=2000,cpu=0.5       | a count of 2000 conflicts with the label muster.canary
            """)
    void refusesAWrongLabel(String label, String message) {
        var spec = spec("web:1", label);
        spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=all");
        spec.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setNanoCpus(1_000_000_000);
        assertThatThrownBy(() -> fixture.service(spec)).hasMessageContaining(message);
    }

    @Test
    void refusesOtherModesAndMoreTasksThanTheClusterHolds() {
        assertThatThrownBy(() -> fixture.service(spec("web:1", RANGE).setGlobal(GlobalMode.getDefaultInstance())))
                .hasMessageContaining("only a replicated service");
        assertThatThrownBy(() -> fixture.service(spec("web:1", "max=100000,cpu=1")))
                .hasMessageContaining("more than this cluster can hold");
    }
}
