package dev.muster.cli.swarm;

import com.google.protobuf.ByteString;
import dev.muster.api.BackupHeader;
import dev.muster.api.ConfirmRestoreRequest;
import dev.muster.api.RestoreRequest;
import dev.muster.api.RestoreResponse;
import dev.muster.api.RestoreUploadRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.rpc.Requests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code swarm restore}: if the backup is a file on the daemon's host, the daemon reads it itself. Otherwise the
 * command uploads it, from a file or from standard input.
 */
final class SwarmRestore {
    private static final String STDIN = "-";
    private static final int BUFFER_BYTES = 256 << 10;

    /** How a backup begins: this line, then the length of its header and the header. */
    private static final byte[] LINE = "muster backup\n".getBytes(StandardCharsets.US_ASCII);

    private static final int MAX_HEADER = 1 << 16;

    private SwarmRestore() {}

    static Flags flags() {
        return Consent.addTo(new Flags())
                .text("advertise-addr", "Address for other nodes: IP or interface, :PORT")
                .text("at", "time", "", "With --from: the newest state up to this time")
                .text("credentials", "file", "", "With --from: file with KEY=VALUE lines, such as AWS_ACCESS_KEY_ID")
                .text("data-path-addr", "Address for the containers' traffic: IP or interface")
                .text(
                        "from",
                        "target",
                        "",
                        "Address of a backup target, instead of a file; asks for the state password")
                .text("listen-addr", "node-addr", "0.0.0.0:2377", "Address to listen on")
                .quiet("Print nothing but errors");
    }

    static void run(Invocation invocation) {
        RestoreRequest request = RestoreRequest.newBuilder()
                .setListenAddress(invocation.text("listen-addr"))
                .setAdvertiseAddress(invocation.text("advertise-addr"))
                .setDataPathAddress(invocation.text("data-path-addr"))
                .build();
        RestoreResponse response = restore(invocation, request);
        if (!invocation.is("quiet")) {
            invocation.print("Swarm restored as of "
                    + Instant.ofEpochSecond(response.getCreatedAt().getSeconds())
                    + ": current node (" + response.getNodeId() + ") is now its only manager. It has "
                    + response.getServices()
                    + " services and " + response.getNodes()
                    + " nodes from the backup; nodes that know this address reconnect automatically, and the"
                    + " others must join again.");
            invocation.print(
                    "It starts and stops nothing, and writes nothing to the backup target. Unless this is a rehearsal, run: muster swarm confirm");
        }
        response.getWarningsList().forEach(invocation::warn);
    }

    static Flags confirmFlags() {
        return Consent.addTo(new Flags()).bool("dry-run", "Only show what would stop and start");
    }

    static void confirm(Invocation invocation) {
        var plan = invocation.call(
                ControlCalls.confirmRestore(),
                ConfirmRestoreRequest.newBuilder().setDryRun(true).build());
        plan.getEffectsList().forEach(line -> invocation.print(ShownText.line(line)));
        if (invocation.is("dry-run")) {
            return;
        }
        if (Consent.isNeeded(invocation)) {
            Consent.require(
                    invocation,
                    List.of("If the cluster of the backup still runs elsewhere, do not go on."),
                    "Confirm the restore?");
        }
        invocation.call(ControlCalls.confirmRestore(), ConfirmRestoreRequest.getDefaultInstance());
        invocation.print("The restore is confirmed. `muster status` shows what is left to do.");
    }

    private static RestoreResponse restore(Invocation invocation, RestoreRequest request) {
        if (invocation.text("from").isEmpty() == invocation.operands().isEmpty()) {
            throw new CommandFailure("specify either a file, - for standard input, or --from TARGET");
        }
        if (invocation.operands().isEmpty()) {
            if (Consent.isNeeded(invocation)) {
                var at = invocation.text("at");
                StateQuestions.askToRestore(
                        invocation, "the newest state at the backup target" + (at.isEmpty() ? "" : " up to " + at));
            }
            return TargetRestore.run(invocation, request, () -> key(invocation));
        }
        if (!invocation.text("at").isEmpty() || !invocation.text("credentials").isEmpty()) {
            throw new CommandFailure("--at and --credentials need --from TARGET");
        }
        String name = invocation.first();
        if (!name.equals(STDIN) && Consent.isNeeded(invocation)) {
            StateQuestions.askToRestore(invocation, "the state in " + name + age(invocation, Path.of(name)));
        }
        return name.equals(STDIN)
                ? upload(invocation, request, invocation.console().in(), () -> keyOnTerminal(invocation))
                : restore(invocation, request, Path.of(name).toAbsolutePath().normalize());
    }

    private static RestoreResponse restore(Invocation invocation, RestoreRequest request, Path file) {
        RestoreRequest named = request.toBuilder().setFile(file.toString()).build();
        try {
            return invocation.call(NodeCalls.restore(), named);
        } catch (DaemonFailure failure) {
            if (failure.code().equals("unauthenticated")) {
                RestoreRequest opened =
                        named.toBuilder().setUnlockKey(key(invocation)).build();
                return invocation.call(NodeCalls.restore(), opened);
            }
            if (failure.isNotFound() && Files.isRegularFile(file)) {
                return upload(invocation, request, file);
            }
            throw failure;
        }
    }

    private static RestoreResponse upload(Invocation invocation, RestoreRequest request, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return upload(invocation, request, in, () -> key(invocation));
        } catch (IOException failure) {
            throw new CommandFailure("cannot read " + file + ": " + failure);
        }
    }

    /**
     * Uploads the backup.
     *
     * @param key asked for in advance if the backup is sealed, because the backup can be sent only once
     */
    private static RestoreResponse upload(
            Invocation invocation, RestoreRequest request, InputStream from, Supplier<String> key) {
        var progress = new ByteProgress(invocation);
        try {
            byte[] head = head(from);
            RestoreRequest opened =
                    sealed(head) ? request.toBuilder().setUnlockKey(key.get()).build() : request;
            InputStream backup = new SequenceInputStream(new ByteArrayInputStream(head), from);
            RestoreResponse response =
                    invocation.daemon().upload(NodeCalls.restoreUpload(), messages(opened, backup, progress));
            progress.end();
            return response;
        } catch (IOException failure) {
            throw new CommandFailure("cannot read the backup: " + failure);
        }
    }

    private static Requests<RestoreUploadRequest> messages(
            RestoreRequest request, InputStream backup, ByteProgress progress) {
        var first = new boolean[] {true};
        return () -> {
            if (first[0]) {
                first[0] = false;
                return Optional.of(
                        RestoreUploadRequest.newBuilder().setRestore(request).build());
            }
            byte[] piece = backup.readNBytes(BUFFER_BYTES);
            progress.add(piece.length);
            return piece.length == 0
                    ? Optional.empty()
                    : Optional.of(RestoreUploadRequest.newBuilder()
                            .setData(ByteString.copyFrom(piece))
                            .build());
        };
    }

    /**
     * Reads the first line, the length and the header. Reads less if the input is not a backup; the daemon reports
     * that.
     */
    private static byte[] head(InputStream from) throws IOException {
        byte[] before = from.readNBytes(LINE.length + Integer.BYTES);
        if (before.length < LINE.length + Integer.BYTES
                || !Arrays.equals(before, 0, LINE.length, LINE, 0, LINE.length)) {
            return before;
        }
        int length = ByteBuffer.wrap(before, LINE.length, Integer.BYTES).getInt();
        byte[] header = from.readNBytes(Math.clamp(length, 0, MAX_HEADER));
        return ByteBuffer.allocate(before.length + header.length)
                .put(before)
                .put(header)
                .array();
    }

    private static boolean sealed(byte[] head) {
        return header(head).filter(BackupHeader::hasSealedKey).isPresent();
    }

    /** Empty if the file cannot be read here: it may be on the daemon's host. */
    private static String age(Invocation invocation, Path file) {
        // Reading from a pipe would use up the start of the backup.
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream in = Files.newInputStream(file)) {
            return header(head(in))
                    .map(header ->
                            ", from " + LetterCase.lower(RelativeTime.ago(header.getCreatedAt(), invocation.now())))
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    private static Optional<BackupHeader> header(byte[] head) {
        try {
            int before = LINE.length + Integer.BYTES;
            return head.length > before
                    ? Optional.of(BackupHeader.parseFrom(ByteString.copyFrom(head, before, head.length - before)))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static String key(Invocation invocation) {
        return invocation.askSecret("key", "Enter the unlock key of the backup: ");
    }

    private static String keyOnTerminal(Invocation invocation) {
        return Question.secretOnTerminal(invocation.console(), "Enter the unlock key of the backup: ")
                .orElseThrow(() -> new CommandFailure(
                        "the backup is encrypted with the managers' unlock key, and there is no terminal to"
                                + " ask for it: specify the backup file, and pass the key on standard input"));
    }
}
