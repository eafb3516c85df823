package dev.muster.manager.consensus.raft;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.ManagerStatus;
import dev.muster.api.Node;
import dev.muster.host.AtomicFiles;
import dev.muster.manager.state.ClusterState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Raft addresses of the members that have moved since they joined the group. The node objects have them. They are
 * also kept in a file, because a restarted member reads its log only when there is a leader, and an election needs them.
 * Any thread.
 */
final class MemberAddresses {
    private static final System.Logger LOG = System.getLogger(MemberAddresses.class.getName());

    /** Time for an election and a commit. A member repeats its announcement until it is in the state. */
    private static final Duration ANNOUNCEMENT_LIFETIME = Duration.ofSeconds(30);

    private record Announcement(String address, Instant at) {}

    private final Path file;
    private final Map<String, Announcement> announced = new HashMap<>();

    /** The version of the state that the file was written from. Older states come by while the log is read. */
    private long version;

    private Map<String, String> recorded = new TreeMap<>();
    private boolean onDisk = true;
    private volatile Map<String, String> inForce;

    /** @param group the group's directory */
    MemberAddresses(Path group) throws IOException {
        this.file = group.resolve("member-addresses");
        if (Files.exists(file)) {
            var lines = Files.readAllLines(file);
            try {
                version = Long.parseLong(lines.getFirst());
                lines.stream().skip(1).map(line -> line.split(" ", 2)).forEach(pair -> recorded.put(pair[0], pair[1]));
            } catch (RuntimeException e) {
                throw new IOException(file + " is damaged: delete it", e);
            }
        }
        this.inForce = Map.copyOf(recorded);
    }

    /** HOST:PORT by member. The others are at their first address. */
    Map<String, String> inForce() {
        return inForce;
    }

    /** A member has said where it is. That counts before the state has it, because the commit may need this member. */
    synchronized void announce(String member, String address, Instant now) {
        announced.put(member, new Announcement(address, now));
    }

    /** Puts the state's addresses and the announcements into force. */
    synchronized void follow(ClusterState state, List<GroupMembers.Member> group, Instant now) {
        if (state.cluster().isPresent() && state.version() >= version) {
            var moved = moved(state, group);
            if (!moved.equals(recorded) || !onDisk) {
                recorded = moved;
                version = state.version();
                store();
            }
        }
        announced.values().removeIf(one -> Duration.between(one.at(), now).abs().compareTo(ANNOUNCEMENT_LIFETIME) > 0);
        var before = inForce;
        var next = new HashMap<>(recorded);
        announced.forEach((member, one) -> next.put(member, one.address()));
        inForce = Map.copyOf(next);
        for (var member : group) {
            var id = member.id().text();
            var address = next.getOrDefault(id, member.address());
            if (!address.equals(before.getOrDefault(id, member.address()))) {
                LOG.log(INFO, "Raft member {0} is now at {1}", id, address);
            }
        }
    }

    private static Map<String, String> moved(ClusterState state, List<GroupMembers.Member> group) {
        var moved = new TreeMap<String, String>();
        for (var member : group) {
            var id = member.id().text();
            var status = state.node(member.id().nodeId())
                    .map(Node::getManagerStatus)
                    .orElse(ManagerStatus.getDefaultInstance());
            var address = status.getRaftAddress();
            if (status.getRaftMemberId().equals(id) && !address.isEmpty() && !address.equals(member.address())) {
                moved.put(id, address);
            }
        }
        return moved;
    }

    private void store() {
        var text = new StringBuilder().append(version).append('\n');
        recorded.forEach((member, address) ->
                text.append(member).append(' ').append(address).append('\n'));
        try {
            AtomicFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8));
            onDisk = true;
        } catch (IOException e) {
            if (onDisk) {
                LOG.log(WARNING, "the new addresses of managers are not on the disk yet: {0}", e.toString());
            }
            onDisk = false;
        }
    }
}
