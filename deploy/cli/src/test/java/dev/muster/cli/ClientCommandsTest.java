package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ControlCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientCommandsTest {

    @TempDir
    private Path directory;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void createWritesWhatDockersClientsNeed() throws Exception {
        daemon.on(ControlCalls.createClient(), """
            client { name: "ann" role: "operator" expires_at { seconds: 1803895200 } }
            certificate_pem: "CERT"
            root_ca_pem: "ROOT"
            """);

        assertThat(daemon.run("client create --role operator --cert-expiry 48h --out " + directory + "/keys/ann ann")
                        .out())
                .startsWith("Client ann has the role operator until 2027-03-01T10:00:00Z.")
                .contains("DOCKER_CERT_PATH=" + directory.resolve("keys/ann"));

        Path files = directory.resolve("keys/ann");
        assertThat(Files.readString(files.resolve("cert.pem"))).isEqualTo("CERT");
        assertThat(Files.readString(files.resolve("ca.pem"))).isEqualTo("ROOT");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.resolve("key.pem"))))
                .isEqualTo("rw-------");
        var sent = daemon.sent(ControlCalls.createClient());
        assertThat(sent.getRole()).isEqualTo("operator");
        assertThat(sent.getLifetime().getSeconds()).isEqualTo(48 * 3600);
        assertThat(belongs(
                        Files.readString(files.resolve("key.pem")),
                        sent.getPublicKey().toByteArray()))
                .isTrue();
    }

    @Test
    void quietlyItPrintsWhereTheFilesAre() {
        daemon.on(ControlCalls.createClient(), "");

        assertThat(daemon.run("client create --quiet --out " + directory + " ann"))
                .isEqualTo(new Run(0, directory + "\n", ""));
    }

    private static boolean belongs(String privatePem, byte[] publicKey) throws Exception {
        var factory = KeyFactory.getInstance("EC");
        var signature = Signature.getInstance("SHA256withECDSA");
        var encoded = Base64.getMimeDecoder().decode(privatePem.replaceAll("-----.*", ""));
        signature.initSign(factory.generatePrivate(new PKCS8EncodedKeySpec(encoded)));
        var signed = signature.sign();
        signature.initVerify(factory.generatePublic(new X509EncodedKeySpec(publicKey)));
        return signature.verify(signed);
    }

    @Test
    void aRefusedClientLeavesNoKeyAndFilesAreNotReplaced() throws IOException {
        daemon.refuse(ControlCalls.createClient(), 409, "already_exists", "client ann already exists");
        assertThat(daemon.run("client create -o " + directory + " ann").status())
                .isEqualTo(1);
        assertThat(directory).isEmptyDirectory();

        Files.writeString(directory.resolve("ca.pem"), "mine");
        assertThat(daemon.run("client create -o " + directory + " ann").err()).contains("ca.pem already exists");
    }

    @Test
    void listShowsWhenCertificatesEnd() {
        daemon.on(ControlCalls.listClients(), """
            clients { name: "bob" role: "viewer" created_at { seconds: 1772359200 } expires_at { seconds: 1772362800 } }
            clients { name: "ann" role: "admin" created_at { seconds: 1772359200 } expires_at { seconds: 1803895200 } }
            """);

        assertThat(daemon.run("client ls").out().lines())
                .containsExactly(
                        "NAME      ROLE      CREATED       EXPIRES",
                        "ann       admin     2 hours ago   in 12 months",
                        "bob       viewer    2 hours ago   expired About an hour ago");
        assertThat(daemon.run("client ls -q").out()).isEqualTo("ann\nbob\n");
    }

    @Test
    void removePrintsTheNames() {
        daemon.on(ControlCalls.removeClient(), "");

        assertThat(daemon.run("client rm ann bob")).isEqualTo(new Run(0, "ann\nbob\n", ""));
    }
}
