package dev.muster.manager.control.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.muster.api.CreateClientRequest;
import dev.muster.api.CreateClientResponse;
import dev.muster.api.Durations;
import dev.muster.api.ListClientsRequest;
import dev.muster.api.RemoveClientRequest;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.ControlFixture;
import dev.muster.pki.ApiCertificates;
import dev.muster.pki.NodeKeys;
import dev.muster.pki.Pem;
import java.security.SecureRandom;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientsTest {
    private final ControlFixture fixture = new ControlFixture();
    private final Clients clients = fixture.control.clients();

    private static CreateClientRequest.Builder request(String name, String role) {
        var key = NodeKeys.generate(new SecureRandom()).getPublic();
        return CreateClientRequest.newBuilder()
                .setName(name)
                .setRole(role)
                .setPublicKey(ByteString.copyFrom(key.getEncoded()));
    }

    private CreateClientResponse create(String name, String role) {
        return clients.create(request(name, role).build());
    }

    @Test
    void theStateKnowsTheCertificateAndNotTheKey() {
        var created = create("ann", "operator");

        var certificate =
                Pem.readCertificates(created.getCertificatePem().toByteArray()).getFirst();
        assertThat(clients.list(ListClientsRequest.getDefaultInstance()).getClientsList())
                .containsExactly(created.getClient());
        assertThat(created.getClient().getFingerprint().toByteArray())
                .isEqualTo(ApiCertificates.fingerprint(certificate));
        assertThat(Timestamps.instant(created.getClient().getExpiresAt()))
                .isEqualTo(ControlFixture.NOW.plus(Duration.ofDays(365)));
        assertThat(created.getRootCaPem())
                .isEqualTo(fixture.state().cluster().orElseThrow().getRootCa().getCertificatePem());
    }

    @Test
    void aNameIsFreeAgainOnceItsClientIsRemoved() {
        create("ann", "viewer");
        assertThatThrownBy(() -> create("ann", "admin")).hasMessageContaining("client ann already exists");
        var ann = RemoveClientRequest.newBuilder().setName("ann").build();

        clients.remove(ann);

        assertThatThrownBy(() -> clients.remove(ann)).hasMessageContaining("client ann not found");
        assertThat(create("ann", "admin").getClient().getRole()).isEqualTo("admin");
    }

    @ParameterizedTest
    @CsvSource({
        "-ann, viewer, PT1H, invalid client name '-ann'",
        "ann, root, PT1H, 'invalid role ''root'': valid roles are viewer, responder, deployer, operator and admin'",
        "ann, viewer, PT1S, valid for at least one minute",
    })
    void refusesInvalidRequests(String name, String role, String lifetime, String why) {
        var request = request(name, role).setLifetime(Durations.of(Duration.parse(lifetime)));

        assertThatThrownBy(() -> clients.create(request.build())).hasMessageContaining(why);
    }

    @Test
    void aKeyOfAnotherKindIsRefused() {
        var request = request("ann", "viewer").setPublicKey(ByteString.copyFromUtf8("none"));

        assertThatThrownBy(() -> clients.create(request.build())).hasMessageContaining("not an elliptic curve key");
    }
}
