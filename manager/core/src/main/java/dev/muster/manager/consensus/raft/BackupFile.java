package dev.muster.manager.consensus.raft;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.BackupHeader;
import dev.muster.api.DataKey;
import dev.muster.api.KeyRingContents;
import dev.muster.api.Sealed;
import dev.muster.api.Timestamps;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateLoader;
import dev.muster.manager.state.UnreadableLogException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A cluster in one file: a line that says what it is, a header, the cluster's data keys, and a snapshot. Everything
 * except the line and the header is sealed with the file's own key. That key is in the header, so anyone who has the
 * file has the cluster. If managers are locked, the key is itself sealed with the unlock key. Written and read as a
 * stream.
 */
public final class BackupFile {
    private static final byte[] LINE = "muster backup\n".getBytes(StandardCharsets.US_ASCII);
    private static final int FORMAT = 1;
    private static final String FILE_KEY = "backup";
    private static final String UNLOCK_KEY = "unlock";
    private static final byte[] KEY_PLACE = "key of a backup".getBytes(StandardCharsets.US_ASCII);

    private BackupFile() {}

    /**
     * The data to write into the file.
     *
     * @param index the index of the last log entry that is in the state, or a later one
     * @param unlockKey the key that managers are locked with
     * @param nodeId this manager's node id
     */
    public record Source(
            ClusterState state, long index, KeyRing keys, Optional<byte[]> unlockKey, String nodeId, Instant at) {}

    /**
     * The contents of a backup file.
     *
     * @param header not encrypted
     * @param keys the keys that sealed the cluster's log, and stay in use
     * @param activeKey the id of the key that seals
     * @param unlockKey the key that managers were locked with
     */
    public record Contents(
            BackupHeader header, ClusterState state, List<DataKey> keys, String activeKey, Optional<byte[]> unlockKey) {
        public Contents {
            keys = List.copyOf(keys);
        }
    }

    /** Writes a backup; the stream stays open. */
    public static void write(OutputStream to, Source source, RandomGenerator random) throws IOException {
        var key = new byte[Sealer.KEY_BYTES];
        random.nextBytes(key);
        var state = source.state();
        var header = BackupHeader.newBuilder()
                .setFormat(FORMAT)
                .setClusterId(state.cluster().orElseThrow().getId())
                .setFeatureLevel(state.featureLevel())
                .setEpoch(state.epoch())
                .setVersionCounter(state.version())
                .setIndex(source.index())
                .setNodeId(source.nodeId())
                .setCreatedAt(Timestamps.of(source.at()));
        source.unlockKey()
                .ifPresentOrElse(
                        unlock -> header.setSealedKey(
                                Sealer.of(UNLOCK_KEY, unlock, random).seal(key, KEY_PLACE)),
                        () -> header.setKey(ByteString.copyFrom(key)));
        var sealer = Sealer.of(FILE_KEY, key, random);
        var headerBytes = header.build().toByteArray();
        var keys = KeyRingContents.newBuilder()
                .addAllKeys(source.keys().keys())
                .setActive(source.keys().active())
                .build();
        var out = new DataOutputStream(to);
        out.write(LINE);
        SnapshotFile.writeRecord(out, headerBytes);
        // Bound to the unencrypted header, so that nothing can be decrypted if the header was changed.
        SnapshotFile.writeRecord(
                out, sealer.seal(keys.toByteArray(), headerBytes).toByteArray());
        out.flush();
        SnapshotFile.write(to, state, TermIndex.valueOf(0, source.index()), sealer, () -> false);
    }

    /**
     * Reads and verifies a whole backup.
     *
     * @param unlockKey the key that managers were locked with
     * @throws LockedException if an unlock key is needed and is missing or wrong
     * @throws RaftException if the file is not a backup, is damaged, or is newer than this program
     */
    public static Contents read(Path file, Optional<byte[]> unlockKey, RandomGenerator random) {
        try (var buffered = new BufferedInputStream(Files.newInputStream(file));
                var in = new DataInputStream(buffered)) {
            if (!Arrays.equals(in.readNBytes(LINE.length), LINE)) {
                throw new RaftException(file + " is not a backup of a Muster cluster");
            }
            var headerBytes = SnapshotFile.readRecord(in);
            var header = BackupHeader.parseFrom(headerBytes);
            if (header.getFormat() != FORMAT) {
                throw new SnapshotFile.InvalidFileException(header.getFormat(), FORMAT);
            }
            var sealer = Sealer.of(FILE_KEY, fileKey(header, unlockKey, random), random);
            var sealedKeys = SnapshotFile.readRecord(in);
            var keys = KeyRingContents.parseFrom(sealer.open(Sealed.parseFrom(sealedKeys), headerBytes));
            long before = LINE.length + SnapshotFile.recordBytes(headerBytes) + SnapshotFile.recordBytes(sealedKeys);
            var loaded = SnapshotFile.read(buffered, Files.size(file) - before, sealer, new ClusterStateLoader());
            return new Contents(
                    header,
                    loaded.state(),
                    keys.getKeysList(),
                    keys.getActive(),
                    header.hasSealedKey() ? unlockKey : Optional.empty());
        } catch (SnapshotFile.InvalidFileException e) {
            throw e.named("backup " + file);
        } catch (EOFException e) {
            throw new RaftException("backup " + file + " is damaged: it is truncated", e);
        } catch (InvalidProtocolBufferException e) {
            throw new RaftException("backup " + file + " is damaged: its header cannot be read", e);
        } catch (RaftException | UnreadableLogException e) {
            throw new RaftException("backup " + file + " cannot be restored: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new RaftException("cannot read backup " + file + ": " + e, e);
        }
    }

    /** The key ring of a manager that is restored from a backup. */
    public static KeyRing restoreKeys(Path directory, Contents contents, RandomGenerator random) {
        long version = contents.state().cluster().orElseThrow().getMeta().getVersion();
        var lock = contents.unlockKey().map(key -> new KeyRing.Lock(ByteString.copyFrom(key), version));
        return KeyRing.receive(directory, contents.keys(), contents.activeKey(), lock, random);
    }

    private static byte[] fileKey(BackupHeader header, Optional<byte[]> unlockKey, RandomGenerator random) {
        if (!header.hasSealedKey()) {
            return header.getKey().toByteArray();
        }
        var unlock = unlockKey.orElseThrow(() -> new LockedException(
                "the backup is encrypted because autolock was on: the unlock key that was" + " valid then is needed"));
        try {
            return Sealer.of(UNLOCK_KEY, unlock, random).open(header.getSealedKey(), KEY_PLACE);
        } catch (RaftException e) {
            throw new LockedException("invalid key: it does not decrypt the backup");
        }
    }
}
