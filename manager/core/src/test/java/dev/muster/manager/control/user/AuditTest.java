package dev.muster.manager.control.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.Actor;
import dev.muster.api.Annotations;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.AuditText;
import dev.muster.api.Availability;
import dev.muster.api.CreateClientRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Filter;
import dev.muster.api.Kind;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.RemoveClientRequest;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.SecretSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateUserRequest;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.write.CurrentActor;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditTest {
    private static final Actor ANN =
            Actor.newBuilder().setName("ann").setAddress("10.0.0.7").build();
    private static final Actor ROOT = Actor.newBuilder().setName("root").build();

    private final ControlFixture fixture = new ControlFixture();

    private String create(String secret) {
        return fixture.control
                .secrets()
                .create(CreateSecretRequest.newBuilder()
                        .setSpec(SecretSpec.newBuilder()
                                .setAnnotations(Annotations.newBuilder().setName(secret))
                                .setData(ByteString.copyFromUtf8("hunter2")))
                        .build())
                .getSecret()
                .getId();
    }

    private List<AuditEntry> list(String key, String value) {
        return fixture.control
                .audit()
                .list(ListAuditRequest.newBuilder()
                        .addFilters(Filter.newBuilder().setKey(key).addValues(value))
                        .build())
                .getEntriesList();
    }

    private List<AuditEntry> all() {
        return fixture.control
                .audit()
                .list(ListAuditRequest.getDefaultInstance())
                .getEntriesList();
    }

    @Test
    void tellsWhoChangedWhatAndNothingOfItsContent() {
        var id = CurrentActor.as(ANN, () -> create("password"));

        var entry = all().getFirst();
        assertThat(entry.toBuilder().clearId().clearMeta().build())
                .isEqualTo(AuditEntry.newBuilder()
                        .setActor(ANN)
                        .setAction("CreateSecret")
                        .addSubjects(AuditSubject.newBuilder()
                                .setKind(Kind.KIND_SECRET)
                                .setId(id)
                                .setName("password"))
                        .build());
        assertThat(Timestamps.instant(entry.getMeta().getCreatedAt())).isEqualTo(ControlFixture.NOW);
        assertThat(entry.toString()).doesNotContain("hunter2");
    }

    @Test
    void aRemovedObjectKeepsItsName() {
        CurrentActor.as(ANN, () -> create("password"));
        CurrentActor.as(
                ROOT,
                () -> fixture.control
                        .secrets()
                        .remove(RemoveSecretRequest.newBuilder()
                                .setId("password")
                                .build()));

        assertThat(list("object", "password"))
                .extracting(AuditEntry::getAction)
                .containsExactly("RemoveSecret", "CreateSecret");
        assertThat(list("actor", "Ann")).hasSize(1);
        assertThat(list("address", "10.0.0.8")).isEmpty();
        assertThat(list("kind", "secret")).hasSize(2);
        assertThatThrownBy(() -> list("color", "red")).hasMessageContaining("invalid filter 'color'");
    }

    @Test
    void filtersFindEntriesByTheNamesOfEarlierVersions() {
        CurrentActor.as(ChangeSetBuilder.MANAGERS, () -> {
            List.of("ApplyStack", "Deploy", "EndStorageOperation")
                    .forEach(action -> fixture.control.audit().note(entry(action)));
            return ANN;
        });
        assertThat(list("action", "deploy")).hasSize(2).isEqualTo(list("action", "ApplyStack"));
        assertThat(list("actor", "cluster")).extracting(AuditEntry::getAction).containsExactly("EndStorageOperation");
    }

    @Test
    void automaticChangesAreNotRecorded() {
        create("password");
        assertThat(all()).isEmpty();
    }

    @Test
    void otherThingsAreToldByWhoeverKnowsThem() {
        CurrentActor.as(ANN, () -> {
            fixture.control.audit().note(entry("Login"));
            return ANN;
        });
        assertThat(all()).singleElement().satisfies(entry -> {
            assertThat(entry.getAction()).isEqualTo("Login");
            assertThat(entry.getActor()).isEqualTo(ANN);
        });
    }

    private String latest() {
        var entry = all().getFirst();
        return entry.getAction() + " " + AuditText.objects(entry) + " | " + entry.getDetail();
    }

    @Test
    void namesAClientAndItsRole() throws NoSuchAlgorithmException {
        var keys = KeyPairGenerator.getInstance("EC");
        keys.initialize(256);
        var request = CreateClientRequest.newBuilder()
                .setName("ci")
                .setRole("admin")
                .setPublicKey(
                        ByteString.copyFrom(keys.generateKeyPair().getPublic().getEncoded()));
        CurrentActor.as(ANN, () -> fixture.control.clients().create(request.build()));
        assertThat(latest()).isEqualTo("CreateClient client ci | role: admin");

        CurrentActor.as(
                ANN,
                () -> fixture.control
                        .clients()
                        .remove(RemoveClientRequest.newBuilder().setName("ci").build()));
        assertThat(latest()).isEqualTo("RemoveClient client ci | role: admin");
        assertThat(list("kind", "client")).hasSize(2);
    }

    @Test
    void tellsANewRoleFromASignOut() {
        CurrentActor.as(ANN, () -> fixture.control.invitations().create("bob", "viewer"));
        assertThat(latest()).isEqualTo("CreateUser user bob | role: viewer");

        var bob = UpdateUserRequest.newBuilder().setName("bob");
        CurrentActor.as(
                ANN, () -> fixture.control.users().update(bob.setRole("admin").build()));
        assertThat(latest()).isEqualTo("UpdateUser user bob | role: viewer -> admin, signed out everywhere");
        CurrentActor.as(
                ANN,
                () -> fixture.control.users().update(bob.setEndSessions(true).build()));
        assertThat(latest()).isEqualTo("UpdateUser user bob | signed out everywhere");
    }

    @Test
    void tellsWhatWasChangedOnANode() {
        var node = fixture.state().node(ControlFixture.WORKER).orElseThrow();
        var request = UpdateNodeRequest.newBuilder()
                .setId(node.getId())
                .setVersion(node.getMeta().getVersion())
                .setSpec(node.getSpec());
        request.getSpecBuilder()
                .setAvailability(Availability.AVAILABILITY_DRAIN)
                .getAnnotationsBuilder()
                .putLabels("zone", "a");
        CurrentActor.as(ANN, () -> fixture.control.nodes().update(request.build()));

        assertThat(latest()).isEqualTo("UpdateNode node w1 | labels.zone: (none) -> a, availability: active -> drain");
    }

    @Test
    void namesTheChangedFieldsOfAServiceWithoutValuesThatMayBePasswords() {
        var spec = ControlFixture.spec("web", "nginx:1");
        var service = fixture.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getService();
        spec.getReplicatedBuilder().setReplicas(3);
        spec.getAnnotationsBuilder()
                .putLabels("auth", "hunter2")
                .putLabels("muster.priority", "5")
                .putLabels("muster.backup.before", "dump hunter2");
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setImage("nginx:2")
                .addEnv("WORD=hunter2")
                .addArgs("hunter2");
        var request = UpdateServiceRequest.newBuilder()
                .setId("web")
                .setVersion(service.getMeta().getVersion())
                .setSpec(spec);
        CurrentActor.as(ANN, () -> fixture.control.services().update(request.build()));

        assertThat(latest())
                .isEqualTo("UpdateService service web | image: nginx:1 -> nginx:2, command, deploy.labels.auth,"
                        + " deploy.labels.muster.backup.before, deploy.labels.muster.priority: (none) -> 5,"
                        + " deploy.replicas: 2 -> 3, environment.WORD");
    }

    private static AuditEntry entry(String action) {
        return AuditEntry.newBuilder().setAction(action).build();
    }
}
