package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.table.KnownTables;
import dev.muster.api.table.TablePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TablePartsTest {
    private static final int IDS = 3000;

    private final Generations generations = new Generations(0, 1);

    /** Rows come, go and change, some at a time, from an empty table on. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    @Tag("slow")
    void changesLeadToTheSamePartsAsTheTableItself(int seed) {
        var random = new SplittableRandom(seed);
        var table = NetworkTable.of(Map.of());
        assertThat(table.parts().all()).isEmpty();
        int most = 1 << (3 * seed);
        for (int step = 0; step < 300; step++) {
            table = changed(table, random, 1 + random.nextInt(most));

            assertThat(rowsOfParts(table))
                    .as("step %d", step)
                    .isEqualTo(TablePart.cut(rows(table)).stream()
                            .map(TablePart::rows)
                            .toList());
        }
    }

    /** An agent comes back after many changes or none, and is sent what differs. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 10, 1000, 5000})
    void anAgentIsLedFromWhatItHasToTheTable(int missed) {
        var random = new SplittableRandom(missed);
        var before = changed(NetworkTable.of(Map.of()), random, 2 * IDS);
        var after = changed(before, random, missed);
        var known = KnownTables.of(rows(before));

        var messages = sent(after, known);

        var whole = known.complete(messages).orElseThrow();
        assertThat(Cluster3.apply(new TreeMap<>(), whole).values()).containsExactlyElementsOf(rows(after));
        int sent =
                messages.stream().mapToInt(AssignmentsMessage::getChangesCount).sum();
        assertThat(sent).isLessThanOrEqualTo(Math.min(after.rows().size(), 400 * missed));
    }

    @Test
    void anAgentThatHadOnlyWhatIsGoneKeepsNothing() {
        var before = NetworkTable.of(Map.of(ItemKey.peer("net", "a"), peer("a", "1")));
        var known = KnownTables.of(rows(before));

        var whole = known.complete(sent(NetworkTable.of(Map.of()), known)).orElseThrow();

        assertThat(Cluster3.apply(new TreeMap<>(), whole)).isEmpty();
    }

    private List<AssignmentsMessage> sent(NetworkTable table, KnownTables known) {
        var set = new FullAssignments(List.of(), known.messages());
        set.add("net", table);
        return AssignmentMessages.numbered(AssignmentsMessage.Type.COMPLETE, set.messages(), generations);
    }

    private static NetworkTable changed(NetworkTable table, SplittableRandom random, int times) {
        var changes = new TreeMap<ItemKey, AssignmentChange>();
        for (int i = 0; i < times; i++) {
            var id = "id" + random.nextInt(IDS);
            boolean peer = random.nextInt(4) == 0;
            var key = peer ? ItemKey.peer("net", id) : ItemKey.endpoint("net", id);
            var value = "10.0.0." + random.nextInt(250) + "/24";
            var after = random.nextInt(3) == 0
                    ? Optional.<Assignment>empty()
                    : Optional.of(peer ? peer(id, value) : endpoint(id, value));
            changes.put(key, after.map(AssignmentMessages::set).orElse(AssignmentMessages.remove(key)));
        }
        return table.with(changes);
    }

    private static Assignment peer(String id, String address) {
        return Assignment.newBuilder()
                .setPeer(NetworkPeer.newBuilder()
                        .setNetworkId("net")
                        .setNodeId(id)
                        .setAddress(address))
                .build();
    }

    private static Assignment endpoint(String id, String address) {
        return Assignment.newBuilder()
                .setEndpoint(NetworkEndpoint.newBuilder()
                        .setNetworkId("net")
                        .setTaskId(id)
                        .setAddress(address))
                .build();
    }

    private static List<Assignment> rows(NetworkTable table) {
        return table.rows().values().stream().map(change -> change.getSet()).toList();
    }

    private static List<List<Assignment>> rowsOfParts(NetworkTable table) {
        var rows = new ArrayList<List<Assignment>>();
        table.parts().all().forEach(part -> rows.add(part.rows()));
        return rows;
    }
}
