package dev.muster.manager.consensus.raft.ratis;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.host.AtomicFiles;
import dev.muster.manager.consensus.raft.disk.GroupDirectories;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Repairs the two small files beside the log: term and vote, and the members. One thread, while Ratis does not run.
 *
 * <p>Fault of Ratis 3.3.0: on a full disk it renames an empty temporary file over the good one, and never starts again.
 *
 * <p>It can go when Ratis keeps the old file after a failed write, so that
 * {@code FullDiskTest.aVoteForWhichThereIsNoRoomLeavesAManagerThatStartsAgain} passes without it.
 */
public final class RaftMeta {
    private static final System.Logger LOG = System.getLogger(RaftMeta.class.getName());
    private static final String VOTE = "raft-meta";
    private static final String MEMBERS = "raft-meta.conf";

    /**
     * Added to the newest term that the log knows, to be above every term in which this member may have voted. Terms
     * that leave nothing in the log are elections that nobody won, and each takes at least a second, so this margin
     * covers eleven days of them. The group simply continues from the higher term.
     */
    private static final long TERMS_ABOVE = 1_000_000;

    private RaftMeta() {}

    /**
     * Repairs both files.
     *
     * @param group the group's directory, in which there is a log
     * @param self this member, which is recorded as having the lost vote, so that it votes for no other member in that
     *     term
     * @param snapshotTerm the term of the newest snapshot; 0 if there is none
     */
    public static void repair(Path group, String self, long snapshotTerm) throws IOException {
        var log = GroupDirectories.log(group);
        var vote = log.resolve(VOTE);
        if (Files.exists(vote) && !isWholeVote(vote)) {
            long term = Math.max(lastTerm(group), snapshotTerm) + TERMS_ABOVE;
            AtomicFiles.replace(vote, ("term=" + term + "\nvotedFor=" + self + "\n").getBytes(StandardCharsets.UTF_8));
            LOG.log(
                    WARNING,
                    "{0} was lost on a full disk; this member continues in term" + " {1}",
                    vote,
                    Long.toString(term));
        }
        var members = log.resolve(MEMBERS);
        var copy = new MembersCopy(group).read();
        if (Files.exists(members) && MembersCopy.readWhole(members).isEmpty() && copy.isPresent()) {
            AtomicFiles.replace(members, copy.get());
            LOG.log(WARNING, "{0} was lost on a full disk; it is restored from the stored copy", members);
        }
    }

    private static boolean isWholeVote(Path file) throws IOException {
        var properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
            return Long.parseLong(properties.getProperty("term", "")) >= 0
                    && properties.getProperty("votedFor") != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The newest term in the log. */
    private static long lastTerm(Path group) throws IOException {
        long newest = 0;
        try (var segments = Files.newDirectoryStream(GroupDirectories.log(group), "log_*")) {
            for (var segment : segments) {
                var entry = LogTail.lastEntry(segment);
                newest = Math.max(
                        newest,
                        entry.isEmpty() ? 0 : parsed(segment, entry.get()).getTerm());
            }
        }
        return newest;
    }

    private static LogEntryProto parsed(Path segment, ByteBuffer entry) throws DamagedLogException {
        try {
            return LogEntryProto.parseFrom(entry);
        } catch (InvalidProtocolBufferException e) {
            throw new DamagedLogException("the log " + segment + " is damaged: its last entry cannot be read", e);
        }
    }
}
