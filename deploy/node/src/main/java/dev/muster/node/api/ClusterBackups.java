package dev.muster.node.api;

import com.google.protobuf.ByteString;
import dev.muster.api.BackupResponse;
import dev.muster.api.Cluster;
import dev.muster.api.RestoreRequest;
import dev.muster.api.RestoreResponse;
import dev.muster.api.TimeAndRandomness;
import dev.muster.api.Timestamps;
import dev.muster.manager.ManagerFailure;
import dev.muster.manager.ManagerLocked;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.StateBounds;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.state.query.ImageHealth;
import dev.muster.node.backup.ResticRepositories;
import dev.muster.pki.NodeIdentity;
import dev.muster.pki.UnlockKey;
import dev.muster.rpc.Responses;
import dev.muster.rpc.RpcCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends backups from the daemon, and reads backups for a restore. */
final class ClusterBackups {
    /** Large enough to make framing overhead negligible, small enough for many concurrent transfers. */
    private static final int CHUNK_BYTES = 256 * 1024;

    private ClusterBackups() {}

    /** Sends a backup in pieces. */
    static void send(ManagerNode manager, Responses<BackupResponse> responses) throws IOException {
        try (OutputStream out = new BufferedOutputStream(new ChunkStream(responses), CHUNK_BYTES)) {
            manager.backup(out);
        } catch (ReadFailedException e) {
            throw ControlFailure.unavailable("no backup was made: " + e.getMessage());
        }
        int images = ImageHealth.kept(manager.states().current()).size();
        if (images > 0) {
            responses.send(BackupResponse.newBuilder().setSharedImages(images).build());
        }
    }

    /** Fetches the shared images, if the backup is from a target. Returns a warning about those that stay missing. */
    static Optional<String> restoreImages(RestoreRequest request, ManagerBackup backup, Path dataDir) {
        return request.hasFrom()
                ? new ResticRepositories(dataDir)
                        .fetchImages(
                                request.getFrom(),
                                backup.state(),
                                Timestamps.instant(backup.header().getCreatedAt()))
                : ImageHealth.names(ImageHealth.kept(backup.state()))
                        .map(
                                names -> "The file has only the names of these shared images: " + names
                                        + ". Their tasks start only on nodes that have them, until you share and deploy them again.");
    }

    /** The response after this node has become the manager of a restored cluster. */
    static RestoreResponse restored(
            RestoreRequest request, ManagerBackup backup, NodeIdentity manager, Optional<String> warning) {
        return RestoreResponse.newBuilder()
                .setNodeId(manager.nodeId())
                .setClusterId(manager.clusterId())
                .setCreatedAt(backup.header().getCreatedAt())
                .setNodes(backup.state().nodes().size())
                .setServices(backup.state().services().size())
                .addAllWarnings(Stream.concat(warning.stream(), otherTarget(request, backup).stream())
                        .toList())
                .build();
    }

    /** The restored state has the address to which it was sent, which a copy of the target does not have. */
    private static Optional<String> otherTarget(RestoreRequest request, ManagerBackup backup) {
        var from = request.getFrom();
        return backup.state()
                .cluster()
                .filter(cluster -> request.hasFrom() && cluster.hasBackupTarget())
                .map(Cluster::getBackupTarget)
                .filter(target -> !new TargetAddress(from.getAddress()).isOf(target))
                .map(target -> "The cluster's backup target is still " + target.getAddress()
                        + ": volumes are restored from there, and backups go there."
                        + " To use the copy instead:\n"
                        + (from.getCredentials().isEmpty()
                                ? ""
                                : "    muster secret create target_keys FILE-WITH-THE-CREDENTIALS\n")
                        + "    muster backup target " + from.getAddress()
                        + (from.getCredentials().isEmpty() ? "" : " --credentials target_keys"));
    }

    private static final class ChunkStream extends OutputStream {
        private final Responses<BackupResponse> responses;

        ChunkStream(Responses<BackupResponse> responses) {
            this.responses = responses;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            responses.send(BackupResponse.newBuilder()
                    .setData(ByteString.copyFrom(bytes, from, length))
                    .build());
        }
    }

    /** Reads and checks all of a backup; throws {@link ControlFailure} for one that cannot be restored. */
    static ManagerBackup read(RestoreRequest request, TimeAndRandomness sources) {
        Path file = Path.of(request.getFile());
        if (!file.isAbsolute()) {
            throw ControlFailure.invalid("the backup's path on the daemon's host must be absolute, not " + file);
        }
        if (!Files.isRegularFile(file)) {
            throw new ControlFailure(RpcCode.NOT_FOUND, "there is no backup " + file + " on the daemon's host");
        }
        // Running out of memory would end the daemon, and the user would get no error message.
        StateBounds.refusal(file.toFile().length(), Runtime.getRuntime().maxMemory())
                .ifPresent(why -> {
                    throw ControlFailure.unavailable(why);
                });
        Optional<UnlockKey> key = request.getUnlockKey().isEmpty()
                ? Optional.empty()
                : Optional.of(UnlockKey.parse(request.getUnlockKey().strip())
                        .orElseThrow(() ->
                                ControlFailure.invalid("invalid unlock key: it must look like SWMKEY-1-KEY, as 'swarm"
                                        + " unlock-key' printed it")));
        try {
            return ManagerBackup.read(file, key, sources);
        } catch (ManagerLocked e) {
            throw new ControlFailure(RpcCode.UNAUTHENTICATED, String.valueOf(e.getMessage()));
        } catch (ManagerFailure e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }
}
