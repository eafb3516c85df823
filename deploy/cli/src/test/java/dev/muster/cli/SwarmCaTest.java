package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmCaTest {

    private static final String PEM = """
        -----BEGIN CERTIFICATE-----
        MIIBajCCARCgAwIBAgIUFm9b4gO2wYs2IN7KKMiIC1P0Fn4wCgYIKoZIzj0EAwIw
        -----END CERTIFICATE-----
        """;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    Path files;

    private void aCluster() {
        var response = GetClusterResponse.newBuilder();
        response.getClusterBuilder().getMetaBuilder().setVersion(3);
        response.getClusterBuilder().getSpecBuilder().setCaForceRotate(4).setSnapshotInterval(77);
        response.getClusterBuilder().getRootCaBuilder().setCertificatePem(ByteString.copyFromUtf8(PEM));
        daemon.on(ControlCalls.getCluster(), response.build());
        daemon.on(ControlCalls.updateCluster(), "");
        daemon.on(ControlCalls.listNodes(), "");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(files.resolve(name), text).toString();
    }

    private UpdateClusterRequest updated() {
        return daemon.sent(ControlCalls.updateCluster());
    }

    @Test
    void caShowsTheRootCertificate() {
        aCluster();
        assertThat(daemon.run("swarm ca")).isEqualTo(new Run(0, PEM, ""));
        assertThat(daemon.requests()).hasSize(1);
    }

    @Test
    void caSaysSoIfThereIsNone() {
        daemon.on(ControlCalls.getCluster(), "cluster { id: \"c\" }");
        assertThat(daemon.run("swarm ca").err()).isEqualTo("no CA information available\n");
    }

    @ParameterizedTest
    @CsvSource({"ca-cert x", "ca-key x", "cert-expiry 2h", "detach", "quiet"})
    void rotationFlagsNeedRotate(String flag) {
        assertThat(daemon.run("swarm ca --" + flag).err())
                .isEqualTo("`--" + flag.replaceFirst(" .*", "")
                        + "` flag requires the `--rotate` flag to update the CA\n");
        assertThat(daemon.requests()).isEmpty();
    }

    @Test
    void rotateAsksForANewRootAndKeepsTheRest() {
        aCluster();
        assertThat(daemon.run("swarm ca --rotate -d")).isEqualTo(new Run(0, "", ""));
        assertThat(updated()).isEqualTo(message("""
            version: 3 spec { ca_force_rotate: 5 snapshot_interval: 77 }
            """, UpdateClusterRequest.class));
    }

    @Test
    void rotateToAGivenRootSendsItsKeyAndForcesNothing() throws IOException {
        aCluster();
        var key = "-----BEGIN PRIVATE KEY-----\nx\n-----END PRIVATE KEY-----\n";
        var run = daemon.run(
                "swarm ca --rotate -d --cert-expiry 48h --ca-cert " + file("c", PEM) + " --ca-key " + file("k", key));
        assertThat(run).isEqualTo(new Run(0, "", ""));
        var spec = updated().getSpec();
        assertThat(spec.getSigningCaCertificatePem().toStringUtf8()).isEqualTo(PEM);
        assertThat(spec.getSigningCaKeyPem().toStringUtf8()).isEqualTo(key);
        assertThat(spec.getCaForceRotate()).isEqualTo(4);
        assertThat(spec.getNodeCertExpiry().getSeconds()).isEqualTo(48 * 3600);
    }

    @Test
    void rotateToAnExternalAuthorityNamesItsRoot() throws IOException {
        aCluster();
        daemon.run("swarm ca --rotate -d --external-ca protocol=cfssl,url=https://ca:8888/sign,profile=node --ca-cert "
                + file("c", PEM));
        var authority = updated().getSpec().getExternalCas(0);
        assertThat(authority.getUrl()).isEqualTo("https://ca:8888/sign");
        assertThat(authority.getCaCertificatePem()).isEqualTo(PEM);
        assertThat(authority.getOptionsMap()).containsEntry("profile", "node").hasSize(1);
    }

    @Test
    void rotateRefusesHalfOfWhatItNeeds() throws IOException {
        aCluster();
        assertThat(daemon.run("swarm ca --rotate --ca-cert " + file("c", PEM)).err())
                .startsWith("the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be provided");
        assertThat(daemon.run("swarm ca --rotate --external-ca protocol=cfssl,url=https://ca")
                        .err())
                .startsWith("rotating to an external CA requires the `--ca-cert` flag");
        assertThat(daemon.run("swarm ca --rotate --ca-key /absent --ca-cert /absent")
                        .err())
                .isEqualTo("open /absent: no such file or directory\n");
        assertThat(daemon.run("swarm ca --rotate --ca-key " + file("k", "x") + " --ca-cert " + file("c", PEM))
                        .err())
                .contains("is not a PEM file");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol=cfssl|the external-ca option needs a url= parameter",
                "url=https://ca|the external-ca option needs a protocol= parameter",
                "protocol=acme,url=https://ca|unrecognized external CA protocol acme",
                "protocol=cfssl,url|invalid field 'url' must be a key=value pair"
            })
    void anExternalAuthorityThatIsNotOneIsRefused(String spec, String text) {
        for (var command : new String[] {"swarm init", "swarm update", "swarm ca --rotate"}) {
            assertThat(daemon.run(command + " --external-ca " + spec).err())
                    .startsWith("invalid argument \"" + spec + "\" for \"--external-ca\" flag: " + text);
        }
        assertThat(daemon.requests()).isEmpty();
    }

    @Test
    void initSendsTheAuthoritiesCertificateFromItsFile() throws IOException {
        aCluster();
        daemon.on(NodeCalls.init(), "");
        daemon.run("swarm init --external-ca protocol=cfssl,url=https://ca/sign,cacert=" + file("c", PEM));
        var authority = daemon.sent(NodeCalls.init()).getSpec().getExternalCas(0);
        assertThat(authority.getProtocol()).isEqualTo("cfssl");
        assertThat(authority.getCaCertificatePem()).isEqualTo(PEM);
    }
}
