package dev.muster.manager.consensus.raft.ratis;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/**
 * A second copy of the group's members on the disk, from which {@link RaftMeta} restores them. No snapshot is taken,
 * and so no log is purged, before the newest members are stored here. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: its own file of members is empty after a change on a full disk, and it only logs an error
 * about that.
 *
 * <p>It can go when Ratis keeps the old file and repeats a write that failed, so that
 * {@code FullDiskTest.membersForWhichThereIsNoRoomAreRestoredBeforeTheNextStart} passes without it.
 */
public final class MembersCopy {
    private static final System.Logger LOG = System.getLogger(MembersCopy.class.getName());
    private static final String NAME = "members-kept";

    private final Path file;
    private @Nullable LogEntryProto unwritten;

    /**
     * @param group the group's directory
     */
    public MembersCopy(Path group) {
        this.file = group.resolve(NAME);
    }

    /** Notes the members that were committed, on the disk if there is room. */
    public synchronized void changed(long term, long index, RaftConfigurationProto members) {
        unwritten = LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(members)
                .build();
        var _ = areOnDisk();
    }

    /** Whether the newest members are on the disk, after another attempt if they were not. */
    public synchronized boolean areOnDisk() {
        var members = unwritten;
        if (members == null) {
            return true;
        }
        try {
            AtomicFiles.replace(file, members.toByteArray());
            unwritten = null;
            return true;
        } catch (IOException e) {
            LOG.log(WARNING, "the members of the Raft group are not on the disk yet: {0}", e.toString());
            return false;
        }
    }

    /** The stored members, in the format of Ratis' own file. */
    Optional<byte[]> read() throws IOException {
        return readWhole(file);
    }

    /** The content of a file of members; empty if it is not there or not whole. */
    static Optional<byte[]> readWhole(Path file) throws IOException {
        try {
            var content = Files.readAllBytes(file);
            return LogEntryProto.parseFrom(content).hasConfigurationEntry() ? Optional.of(content) : Optional.empty();
        } catch (NoSuchFileException | InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
