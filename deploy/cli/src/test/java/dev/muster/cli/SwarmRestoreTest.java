package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.BackupHeader;
import dev.muster.api.RestoreResponse;
import dev.muster.api.RestoreUploadRequest;
import dev.muster.api.Sealed;
import dev.muster.api.TargetSource;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwarmRestoreTest {
    private static final RestoreResponse RESTORED =
            message("node_id: \"n1\" nodes: 3 services: 2", RestoreResponse.class);

    @TempDir
    private Path directory;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    /** What the command sent: how to restore, then the backup. */
    private List<RestoreUploadRequest> uploaded() throws IOException {
        var body = new DataInputStream(
                daemon.request(NodeCalls.restoreUpload()).body().newInput());
        var messages = new ArrayList<RestoreUploadRequest>();
        while (body.read() >= 0) {
            messages.add(RestoreUploadRequest.parseFrom(body.readNBytes(body.readInt())));
        }
        return messages;
    }

    private static ByteString data(List<RestoreUploadRequest> messages) {
        return messages.stream()
                .skip(1)
                .map(RestoreUploadRequest::getData)
                .reduce(ByteString.EMPTY, ByteString::concat);
    }

    @Test
    void theConfirmationSaysWhatItDoes() {
        daemon.on(ControlCalls.confirmRestore(), "effects: 'Starts tasks of: db'");

        assertThat(daemon.run("swarm confirm --dry-run").out()).isEqualTo("Starts tasks of: db\n");
        assertThat(daemon.onTerminal("swarm confirm", "n").err()).contains("cancelled");
        assertThat(daemon.run("swarm confirm").out()).startsWith("Starts tasks of: db\nThe restore is confirmed.");
    }

    @Test
    void uploadsStandardInput() throws IOException {
        daemon.stream(NodeCalls.restoreUpload(), "{}", RESTORED);
        String backup = "x".repeat(600_000);
        Run run = daemon.run("swarm restore --advertise-addr 10.0.0.1 -", backup);
        assertThat(run.out())
                .contains(
                        "current node (n1) is now its only manager", "2 services and 3 nodes", "muster swarm confirm");
        var sent = uploaded();
        assertThat(sent.getFirst().getRestore().getAdvertiseAddress()).isEqualTo("10.0.0.1");
        assertThat(data(sent).toStringUtf8()).isEqualTo(backup);
    }

    @Test
    void aFileThatTheDaemonDoesNotHaveIsSent() throws IOException {
        daemon.refuse(NodeCalls.restore(), 404, "not_found", "there is no backup").stream(
                NodeCalls.restoreUpload(), "{}", RESTORED);
        Path file = Files.writeString(directory.resolve("backup"), "abc");
        assertThat(daemon.run("swarm restore " + file).status()).isZero();
        assertThat(daemon.sent(NodeCalls.restore()).getFile()).isEqualTo(file.toString());
        assertThat(data(uploaded()).toStringUtf8()).isEqualTo("abc");
    }

    @Test
    void theKeyOfASealedBackupIsAskedForBeforeItIsSent() throws IOException {
        daemon.refuse(NodeCalls.restore(), 404, "not_found", "there is no backup").stream(
                NodeCalls.restoreUpload(), "{}", RESTORED);
        byte[] header = BackupHeader.newBuilder()
                .setSealedKey(Sealed.newBuilder().setKeyId("unlock"))
                .build()
                .toByteArray();
        byte[] line = "muster backup\n".getBytes(StandardCharsets.US_ASCII);
        byte[] backup = ByteBuffer.allocate(line.length + 4 + header.length + 3)
                .put(line)
                .putInt(header.length)
                .put(header)
                .put(new byte[] {1, 2, 3})
                .array();
        Path file = Files.write(directory.resolve("backup"), backup);
        assertThat(daemon.run("swarm restore " + file, "SWMKEY-1-abc\n").status())
                .isZero();
        var sent = uploaded();
        assertThat(sent.getFirst().getRestore().getUnlockKey()).isEqualTo("SWMKEY-1-abc");
        assertThat(data(sent)).isEqualTo(ByteString.copyFrom(backup));
    }

    @Test
    void printsTheDaemonsRefusal() {
        daemon.stream(NodeCalls.restoreUpload(), "{\"error\":{\"code\":\"unavailable\",\"message\":\"already part\"}}");
        assertThat(daemon.run("swarm restore -", "abc"))
                .isEqualTo(new Run(1, "", "Error response from daemon: already part\n"));
    }

    @Test
    void aTargetGetsItsCredentialsFromAFileAndItsSecretsFromStandardInput() throws IOException {
        daemon.on(NodeCalls.restore(), RESTORED);
        Path keys = Files.writeString(directory.resolve("keys"), "A=1");

        Run run = daemon.run(
                "swarm restore --from s3:h/b --credentials " + keys,
                "Volumes password: v\nState password:   s\nKeep both.\nSWMKEY-1-k\n");

        assertThat(run.out()).contains("is now its only manager");
        var sent = daemon.sent(NodeCalls.restore());
        assertThat(sent.getFrom())
                .isEqualTo(message("address: 's3:h/b' credentials: 'A=1' password: 's'", TargetSource.class));
        assertThat(sent.getUnlockKey()).isEqualTo("SWMKEY-1-k");
        assertThat(daemon.run("swarm restore --from /b file").err()).contains("specify either a file");
    }
}
