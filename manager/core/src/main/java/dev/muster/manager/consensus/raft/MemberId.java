package dev.muster.manager.consensus.raft;

import dev.muster.api.Ids;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import java.util.random.RandomGenerator;

/**
 * A member of the Raft group: a node together with one of its logs. A node whose log was lost has forgotten what it
 * voted for and acknowledged, so it comes back under another name, as a member that has to catch up before it counts.
 *
 * @param nodeId the node's id
 * @param log the log's name, different from that of any other log the node ever had
 */
public record MemberId(String nodeId, String log) {
    private static final char BETWEEN = '.';
    private static final int LOG_CHARACTERS = 8;

    public MemberId {
        if (nodeId.isEmpty() || log.isEmpty() || nodeId.indexOf(BETWEEN) >= 0) {
            throw new IllegalArgumentException(
                    "a member has a node id and the name of a log, not '" + nodeId + "' and '" + log + "'");
        }
    }

    /** A member id for a new log. */
    public static MemberId create(String nodeId, RandomGenerator random) {
        return new MemberId(nodeId, Ids.create(random).substring(0, LOG_CHARACTERS));
    }

    public static MemberId parse(String text) {
        int between = text.indexOf(BETWEEN);
        if (between < 0) {
            throw new IllegalArgumentException("'" + text + "' is not a member ID: expected NODE.LOG");
        }
        return new MemberId(text.substring(0, between), text.substring(between + 1));
    }

    /** The role alone proves nothing: without a leader, the node may come from a snapshot from before the promotion. */
    public boolean isDemoted(Node node) {
        return node.getSpec().getRole() == NodeRole.ROLE_WORKER
                && node.getManagerStatus().getRaftMemberId().equals(text());
    }

    public String text() {
        return nodeId + BETWEEN + log;
    }

    @Override
    public String toString() {
        return text();
    }
}
