package dev.muster.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.KeptTable;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownTablesTest {
    private static final int ROWS = 2000;

    private final List<Assignment> table =
            IntStream.range(0, ROWS).mapToObj(number -> row(number, "")).toList();

    @Test
    void oneRowMoreOrLessLeavesNearlyAllPartsAsTheyAre() {
        var before = digests(table);
        for (int place = 0; place < ROWS; place += 97) {
            var without = new ArrayList<>(table);
            without.remove(place);
            var changed = new ArrayList<>(table);
            changed.set(place, row(place, "10.0.0.9/24"));

            assertThat(added(before, without)).isBetween(0, 2);
            assertThat(added(digests(without), table)).isBetween(1, 2);
            assertThat(added(before, changed)).isEqualTo(1);
        }
        assertThat(before).hasSizeBetween(ROWS / 100, ROWS / 40);
    }

    @Test
    void aTableIsKnownByItsRowsAlone() {
        var other = Assignment.newBuilder()
                .setPeer(NetworkPeer.newBuilder().setNetworkId("other").setNodeId("a"))
                .build();
        var task = Assignment.newBuilder().setTask(Task.newBuilder().setId("t")).build();
        var one = KnownTables.of(
                Stream.concat(Stream.of(task, other), table.stream()).toList());
        var two = KnownTables.of(Stream.concat(table.stream(), Stream.of(other)).toList());

        assertThat(one.messages()).isEqualTo(two.messages()).hasSize(2);
        assertThat(KnownTables.of(List.of(task)).messages()).isEmpty();
    }

    @Test
    void aKeptTableCountsAsSent() {
        var known = KnownTables.of(table);
        var changed = new ArrayList<>(TablePart.cut(table).get(3).rows());
        changed.removeFirst();
        var wanted = new ArrayList<>(table);
        wanted.remove(TablePart.cut(table).get(3).rows().getFirst());
        var kept = KeptTable.newBuilder()
                .setNetworkId("net")
                .addDropped(3)
                .setDigest(digest(wanted))
                .build();

        var whole = known.complete(List.of(set(kept, changed))).orElseThrow();

        assertThat(whole.getFirst().getType()).isEqualTo(AssignmentsMessage.Type.COMPLETE);
        assertThat(rows(whole)).containsExactlyInAnyOrderElementsOf(wanted);
    }

    @Test
    void aTableThatDoesNotBecomeWhatItShouldIsNotTaken() {
        var known = KnownTables.of(table);
        var other = KeptTable.newBuilder().setNetworkId("net").setDigest(digest(table.subList(1, ROWS)));
        assertThat(known.complete(List.of(set(other.build(), List.of())))).isEmpty();

        var tooFew = KeptTable.newBuilder()
                .setNetworkId("net")
                .addDropped(0)
                .setDigest(digest(table))
                .build();
        assertThat(known.complete(List.of(set(tooFew, List.of())))).isEmpty();

        var never = KeptTable.newBuilder().setNetworkId("net").setDigest(digest(table));
        assertThat(KnownTables.NONE.complete(List.of(set(never.build(), List.of()))))
                .isEmpty();
    }

    /** A set from a manager that does not know this feature. */
    @Test
    void aSetThatKeepsNothingIsTakenAsItIs() {
        var set = List.of(set(KeptTable.getDefaultInstance(), table).toBuilder()
                .clearKept()
                .build());

        assertThat(KnownTables.of(table).complete(set)).contains(set);
    }

    private static Assignment row(int number, String address) {
        return Assignment.newBuilder()
                .setEndpoint(NetworkEndpoint.newBuilder()
                        .setNetworkId("net")
                        .setTaskId(String.format("task%05d", number))
                        .setAddress(address))
                .build();
    }

    private static List<ByteString> digests(List<Assignment> rows) {
        return TablePart.cut(rows).stream().map(TablePart::digest).toList();
    }

    private static ByteString digest(List<Assignment> rows) {
        return TablePart.digest(TablePart.digests(TablePart.cut(rows)));
    }

    private static int added(List<ByteString> before, List<Assignment> rows) {
        var added = new HashSet<>(digests(rows));
        added.removeAll(new HashSet<>(before));
        return added.size();
    }

    private static AssignmentsMessage set(KeptTable kept, List<Assignment> rows) {
        var set = AssignmentsMessage.newBuilder()
                .setType(AssignmentsMessage.Type.COMPLETE)
                .addKept(kept);
        rows.forEach(row -> set.addChanges(AssignmentChange.newBuilder().setSet(row)));
        return set.build();
    }

    private static List<Assignment> rows(List<AssignmentsMessage> messages) {
        return messages.stream()
                .flatMap(message -> message.getChangesList().stream())
                .map(AssignmentChange::getSet)
                .toList();
    }
}
