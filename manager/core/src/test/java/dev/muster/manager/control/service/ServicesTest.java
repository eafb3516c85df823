package dev.muster.manager.control.service;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.CreateServiceRequest;
import dev.muster.api.EndpointSpec;
import dev.muster.api.Explained;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.Reason.Code;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.SecretReference;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.api.UpdateProgress;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.RpcCode;
import java.time.Instant;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ServicesTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Control control = fixture.control;

    private static void assertRefused(ThrowingCallable call, RpcCode code, String message) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ControlFailure.class, e -> assertThat(e.code()).isEqualTo(code))
                .hasMessage(message);
    }

    private Service update(Service service, ServiceSpec spec) {
        return control.services()
                .update(Specs.updateOf(service).setSpec(spec).build())
                .getService();
    }

    private Service stored(String name) {
        return fixture.state().serviceNamed(name).orElseThrow();
    }

    @Test
    void createsAServiceWithItsFirstRevisionInOneChange() {
        var created = fixture.service(spec("web", "nginx:alpine"));

        assertThat(fixture.lastChanges()).containsExactly("CREATE KIND_REVISION", "CREATE KIND_SERVICE");
        assertThat(created.getRevision()).isEqualTo(1);
        assertThat(fixture.state().revision(created.getId(), 1).orElseThrow().getTask())
                .isEqualTo(created.getSpec().getTask());
        assertThat(created.getMeta().getVersion()).isEqualTo(fixture.state().version());
    }

    @Test
    void inventsANameForAServiceThatComesWithoutOne() {
        var request = CreateServiceRequest.newBuilder()
                .setSpec(spec("", "nginx"))
                .setResolveImage(true)
                .build();

        var first = control.services().create(request).getService();
        var second = control.services().create(request).getService();

        var name = first.getSpec().getAnnotations().getName();
        assertThat(name).matches("[a-z]+_[a-z]+");
        assertThat(stored(name).getId()).isEqualTo(first.getId());
        assertThat(second.getSpec().getAnnotations().getName()).isNotEqualTo(name);
    }

    @Test
    void refusesANameThatIsTakenWhateverItsCase() {
        fixture.service(spec("web", "nginx"));

        assertRefused(
                () -> fixture.service(spec("WEB", "nginx")),
                RpcCode.ALREADY_EXISTS,
                "name conflicts with an existing object: service WEB already exists");
    }

    @Test
    void fillsInWhatIsReferredToByName() {
        var network = fixture.network("front");
        var secret = fixture.secret("key");
        var spec = spec("web", "nginx");
        spec.getTaskBuilder()
                .addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("front"))
                .getContainerBuilder()
                .addSecrets(SecretReference.newBuilder().setSecretName("key"));

        var task = fixture.service(spec).getSpec().getTask();

        assertThat(task.getNetworks(0).getTarget()).isEqualTo(network.getId());
        var reference = task.getContainer().getSecrets(0);
        assertThat(reference.getSecretId()).isEqualTo(secret.getId());
        assertThat(reference.getFile().getName()).isEqualTo("key");
        assertThat(reference.getFile().getMode()).isEqualTo(0444);
    }

    @Test
    void namesEverythingThatIsMissing() {
        var before = fixture.proposals();
        var secrets = spec("web", "nginx");
        secrets.getTaskBuilder()
                .getContainerBuilder()
                .addSecrets(SecretReference.newBuilder().setSecretName("a"))
                .addSecrets(SecretReference.newBuilder().setSecretName("b"));
        assertRefused(() -> fixture.service(secrets), RpcCode.INVALID_ARGUMENT, "secrets not found: a, b");

        var networks = spec("web", "nginx");
        networks.getTaskBuilder()
                .addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("nowhere"));
        assertRefused(() -> fixture.service(networks), RpcCode.NOT_FOUND, "network nowhere not found");
        assertThat(fixture.proposals()).isEqualTo(before);
    }

    @Test
    void aPausedUpdateSaysWhyHowFarAndTheWayBack() {
        var service = update(
                fixture.service(spec("web", "api:1")), spec("web", "api:2").build());
        fixture.change(changes -> changes.create(task(service, "good", 1, TaskState.TASK_RUNNING))
                .create(task(service, "bad", 2, TaskState.TASK_REJECTED))
                .update(stored("web").toBuilder()
                        .setUpdateStatus(UpdateStatus.newBuilder()
                                .setState(UpdateStatus.State.PAUSED)
                                .setMessage("update paused due to failure or early termination of task bad"))
                        .setUpdateProgress(UpdateProgress.newBuilder().addFailedTasks("bad"))
                        .build()));

        var shown = control.services()
                .get(GetServiceRequest.newBuilder().setId("web").build())
                .getService();

        assertThat(shown.getUpdateStatus().getMessage())
                .isEqualTo(
                        "update paused due to failure or early termination of task bad (no such file); 1 of 2 tasks of"
                                + " service web run the new version. To return to the previous version: service"
                                + " rollback web");

        var rollback = stored("web").toBuilder();
        rollback.getUpdateStatusBuilder()
                .setState(UpdateStatus.State.ROLLBACK_PAUSED)
                .setMessage("rollback paused");
        assertThat(PausedUpdates.explained(fixture.state(), rollback.build())
                        .getUpdateStatus()
                        .getMessage())
                .isEqualTo("rollback paused (no such file); 1 of 2 tasks of service web are rolled back. To continue:"
                        + " service update web. To return to another revision: service rollback --to REVISION web");
    }

    private static Task task(Service service, String id, int slot, TaskState state) {
        return Task.newBuilder()
                .setId(id)
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setSlot(slot)
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(state).setErr("no such file"))
                .build();
    }

    @Test
    void twoServicesCannotPublishTheSamePortInTheMesh() {
        fixture.ingress();
        var endpoint = EndpointSpec.newBuilder()
                .addPorts(PortConfig.newBuilder().setTargetPort(80).setPublishedPort(8080))
                .build();
        var first = fixture.service(spec("web", "nginx").setEndpoint(endpoint));

        assertRefused(
                () -> fixture.service(spec("other", "nginx").setEndpoint(endpoint)),
                RpcCode.INVALID_ARGUMENT,
                "port '8080' is already in use by service 'web' (" + first.getId() + ") as an ingress port");
        control.services().remove(RemoveServiceRequest.newBuilder().setId("web").build());
        fixture.service(spec("other", "nginx").setEndpoint(endpoint));
    }

    @Test
    void twoServicesMayPublishTheSamePortOfTheirHosts() {
        var endpoint = EndpointSpec.newBuilder()
                .addPorts(PortConfig.newBuilder()
                        .setTargetPort(80)
                        .setPublishedPort(8080)
                        .setPublishMode(PublishMode.PUBLISH_HOST))
                .build();
        fixture.service(spec("web", "nginx").setEndpoint(endpoint));
        fixture.service(spec("other", "nginx").setEndpoint(endpoint));

        assertThat(fixture.state().services()).hasSize(2);
    }

    @Test
    void anUpdateOfWhatTasksAreMadeOfMakesARevisionAndScalingMakesNone() {
        var first = fixture.service(spec("web", "nginx:1"));
        var second = update(first, spec("web", "nginx:2").build());
        assertThat(second.getRevision()).isEqualTo(2);
        assertThat(second.getPreviousSpec()).isEqualTo(first.getSpec());

        var scaled = second.getSpec().toBuilder();
        scaled.getReplicatedBuilder().setReplicas(9);
        var third = update(second, scaled.build());

        assertThat(third.getRevision()).isEqualTo(2);
        assertThat(fixture.state().revisions(first.getId())).hasSize(2);
    }

    @Test
    void onlyAnotherUsersChangeIsAConflict() {
        var read = fixture.service(spec("web", "nginx:1"));
        fixture.change(changes -> changes.update(stored("web").toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.State.UPDATING))
                .build()));

        update(read, spec("web", "nginx:2").build());

        ThrowingCallable late = () -> update(read, spec("web", "nginx:3").build());
        assertRefused(late, RpcCode.UNKNOWN, "update out of sequence");
        var readAgain = stored("web");
        fixture.change(changes -> changes.update(
                SpecChange.abandoned(stored("web"), Explained.of(Code.OTHER, "failed"), "failed", Instant.EPOCH)
                        .orElseThrow()
                        .service()));
        assertRefused(
                () -> update(readAgain, spec("web", "nginx:2").build()), RpcCode.UNKNOWN, "update out of sequence");
    }

    @Test
    void aVersionReadOfAnEarlierServiceOfTheSameNameIsOutOfSequence() {
        var earlier = fixture.service(spec("web", "nginx"));
        control.services().remove(RemoveServiceRequest.newBuilder().setId("web").build());
        fixture.service(spec("web", "nginx"));

        assertRefused(
                () -> update(
                        earlier.toBuilder().setId("web").build(),
                        spec("web", "nginx:2").build()),
                RpcCode.UNKNOWN,
                "update out of sequence");
    }

    @Test
    void refusesAVersionThatIsNotTheStoredOneAndWhatCannotChange() {
        var service = fixture.service(spec("web", "nginx"));
        assertRefused(
                () -> update(
                        service.toBuilder()
                                .setMeta(service.getMeta().toBuilder().setVersion(999))
                                .build(),
                        spec("web", "nginx").build()),
                RpcCode.UNKNOWN,
                "update out of sequence");
        assertRefused(
                () -> update(service, spec("other", "nginx").build()),
                RpcCode.UNIMPLEMENTED,
                "renaming services is not supported");
        var global = spec("web", "nginx");
        global.getGlobalBuilder();
        assertRefused(
                () -> update(service, global.build()), RpcCode.UNIMPLEMENTED, "service mode change is not allowed");
    }

    @Test
    void keepsStoredCredentialsUnlessNewOnesCome() {
        var request = CreateServiceRequest.newBuilder()
                .setSpec(spec("web", "nginx:1"))
                .setRegistryAuth("auth1");
        var shown = control.services().create(request.build()).getService();

        update(
                shown,
                shown.getSpec().toBuilder()
                        .setAnnotations(
                                shown.getSpec().getAnnotations().toBuilder().putLabels("a", "b"))
                        .build());

        assertThat(stored("web").getSpec().getTask().getContainer().getPull().getRegistryAuth())
                .isEqualTo("auth1");
    }

    @Test
    void sendingTheSameSpecAgainEndsAPausedUpdateAndKeepsWhatCanBeRolledBack() {
        var first = fixture.service(spec("web", "nginx:1"));
        update(first, spec("web", "nginx:2").build());
        fixture.change(changes -> changes.update(stored("web").toBuilder()
                .setUpdateStatus(UpdateStatus.newBuilder().setState(UpdateStatus.State.PAUSED))
                .build()));

        var again = update(stored("web"), spec("web", "nginx:2").build());

        assertThat(again.hasUpdateStatus()).isFalse();
        assertThat(again.getPreviousSpec()).isEqualTo(first.getSpec());
        assertThat(again.getPreviousRevision()).isEqualTo(1);
    }

    @Test
    void rollsBackToThePreviousSpecAndForwardAgain() {
        var first = fixture.service(spec("web", "nginx:1"));
        assertRefused(() -> rollBack("web"), RpcCode.FAILED_PRECONDITION, "service web does not have a previous spec");
        update(first, spec("web", "nginx:2").build());

        var back = rollBack("web");
        assertThat(back.getSpec()).isEqualTo(first.getSpec());
        assertThat(back.getRevision()).isEqualTo(1);
        assertThat(back.getUpdateStatus().getState()).isEqualTo(UpdateStatus.State.ROLLBACK_STARTED);

        assertThat(rollBack("web").getRevision()).isEqualTo(2);
    }

    private Service rollBack(String name) {
        return control.services()
                .update(UpdateServiceRequest.newBuilder()
                        .setId(name)
                        .setVersion(stored(name).getMeta().getVersion())
                        .setRollback(true)
                        .build())
                .getService();
    }

    @Test
    void aRemovedServiceIsGoneForUsersAndItsNameIsFree() {
        var service = fixture.service(spec("web", "nginx"));

        control.services().remove(RemoveServiceRequest.newBuilder().setId("web").build());

        assertThat(fixture.state().service(service.getId()).orElseThrow().getPendingDelete())
                .isTrue();
        assertRefused(
                () -> control.services()
                        .get(GetServiceRequest.newBuilder()
                                .setId(service.getId())
                                .build()),
                RpcCode.NOT_FOUND,
                "service " + service.getId() + " not found");
        assertThat(control.services()
                        .list(ListServicesRequest.getDefaultInstance())
                        .getServicesList())
                .isEmpty();
        fixture.service(spec("web", "nginx"));
    }
}
