package dev.muster.manager.control.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpCaller;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.manager.storage.FilledVolumes;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.UserRole;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChangeReportTest {
    private final ControlFixture fixture = new ControlFixture();

    private static ServiceSpec.Builder database(String volume) {
        var spec = ControlFixture.spec("shop_db", "postgres");
        spec.getReplicatedBuilder().setReplicas(1);
        Specs.addVolume(spec, volume, "/data");
        return spec;
    }

    private ApplyStackResponse deploy(ApplyStackRequest.Builder request, String volume) {
        request.setShowsConsequences(true).setResolveImage(ApplyStackRequest.ResolveImage.NEVER);
        request.getStackBuilder().setNamespace("shop").addServices(database(volume));
        return fixture.control.stacks().apply(request.build());
    }

    private Service stored() {
        return fixture.state().serviceNamed("shop_db").orElseThrow();
    }

    private UpdateServiceRequest.Builder switching() {
        return UpdateServiceRequest.newBuilder()
                .setId("shop_db")
                .setVersion(stored().getMeta().getVersion())
                .setSpec(database("typo"));
    }

    @BeforeEach
    void aDatabaseWithData() {
        deploy(ApplyStackRequest.newBuilder(), "data");

        FilledVolumes.writtenBy(stored(), fixture.state(), ControlFixture.WORKER, ControlFixture.NOW, "data")
                .forEach(fixture.log::propose);
    }

    @Test
    void aRefusedDeployStoresNothingAndNamesTheOption() {
        var request = ApplyStackRequest.newBuilder().addAccepted("other");
        request.getStackBuilder().addNetworksBuilder().getAnnotationsBuilder().setName("shop_net");
        long before = fixture.state().version();

        assertThatThrownBy(() -> deploy(request, "typo"))
                .isInstanceOfSatisfying(
                        ControlFailure.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(RpcCode.FAILED_PRECONDITION))
                .hasMessageContaining("no longer sees the data in data")
                .hasMessageEndingWith("\nNothing was changed. To go ahead anyway, add --accept data");
        assertThat(fixture.state().version()).isEqualTo(before);
    }

    @Test
    void aDryRunListsWhatADeployHasToAccept() {
        var plan = deploy(ApplyStackRequest.newBuilder().setDryRun(true), "typo");

        assertThat(ConsequenceLists.toAccept(plan.getConsequencesList())).containsExactly("data");
    }

    @Test
    void aCallerWithoutTheOptionGetsPastWithTheLabelThatItIsTold() {
        assertThatThrownBy(() -> fixture.control.services().update(switching().build()))
                .hasMessageEndingWith("give the service shop_db the label muster.accept=data");

        var labelled = switching();
        labelled.getSpecBuilder().getAnnotationsBuilder().putLabels("muster.accept", "data");
        assertThat(fixture.control
                        .services()
                        .update(labelled.build())
                        .getService()
                        .getRevision())
                .isEqualTo(2);
    }

    @Test
    void anAcceptedLossIsAuditedAndLeavesNoWarning() {
        var _ = CurrentActor.as(
                Actor.newBuilder().setName("ann").build(),
                () -> fixture.control
                        .services()
                        .update(switching()
                                .addAccepted("data")
                                .addAccepted("other")
                                .build()));

        assertThat(fixture.state().audit().lastEntry().getValue().getDetail())
                .startsWith("accepted the risk to data; ");
        assertThat(UnseenLosses.open(fixture.state())).isEmpty();
    }

    @Test
    void aRollbackHasToAcceptTheDataThatWasWrittenSince() {
        fixture.control.services().update(switching().addAccepted("data").build());
        FilledVolumes.writtenBy(stored(), fixture.state(), ControlFixture.WORKER, ControlFixture.NOW, "data", "typo")
                .forEach(fixture.log::propose);
        var rollback = switching().setRollback(true).setShowsConsequences(true);

        assertThatThrownBy(() -> fixture.control.services().update(rollback.build()))
                .hasMessageEndingWith("--accept typo");
        fixture.control.services().update(rollback.addAccepted("typo").build());
        assertThat(stored().getSpec().getTask().getContainer().getMounts(0).getSource())
                .isEqualTo("data");
    }

    @ParameterizedTest
    @EnumSource(names = {"RESPONDER", "DEPLOYER"})
    void onlyARoleThatMayChangeMountsMayAccept(UserRole role) {
        var calls = new Calls(fixture.control, new HttpCaller("ann", role, ""));
        var scale = switching().setSpec(stored().getSpec()).addAccepted("data");
        scale.getSpecBuilder().getReplicatedBuilder().setReplicas(2);
        var start = StartServiceRequest.newBuilder().setId("shop_db").addAccepted("data");

        assertThatThrownBy(() -> calls.call(ControlCalls.updateService(), scale.build()))
                .hasMessageStartingWith("accepting a risk to data needs the role operator");
        assertThatThrownBy(() -> calls.call(ControlCalls.startService(), start.build()))
                .hasMessageStartingWith("accepting a risk to data needs the role operator");
    }
}
