package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.NetworkEndpoint;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTableTest {
    private static final int ROWS = 3 * AssignmentMessages.MAX_CHANGES;

    /** Few changes between two looks, and more than are carried along. */
    @ParameterizedTest
    @ValueSource(ints = {1, 300, 2000})
    void itsMessagesLeadToItWhateverHasChangedSinceTheyWereMade(int changes) {
        var random = new SplittableRandom(changes);
        var expected = items();
        var table = NetworkTable.of(expected);
        for (int look = 0; look < 10; look++) {
            assertThat(received(table)).isEqualTo(expected);
            for (int i = 0; i < changes; i++) {
                int number = random.nextInt(ROWS + 500);
                var key = key(number);
                var after =
                        random.nextInt(3) == 0 ? Optional.<Assignment>empty() : Optional.of(item(number, "new" + i));
                after.ifPresentOrElse(item -> expected.put(key, item), () -> expected.remove(key));
                table = table.with(
                        Map.of(key, after.map(AssignmentMessages::set).orElse(AssignmentMessages.remove(key))));
            }
        }
        assertThat(received(table)).isEqualTo(expected);
    }

    @Test
    void aChangeLeavesTheMessagesAsTheyAre() {
        var table = NetworkTable.of(items());
        var made = table.messages();
        var next = table.with(Map.of(key(7), AssignmentMessages.remove(key(7))));

        assertThat(next.messages()).hasSize(made.size() + 1);
        for (int i = 0; i < made.size(); i++) {
            assertThat(next.messages().get(i)).isSameAs(made.get(i));
        }
    }

    private static Map<ItemKey, Assignment> received(NetworkTable table) {
        var messages =
                AssignmentMessages.numbered(AssignmentsMessage.Type.COMPLETE, table.messages(), new Generations(0, 1));
        return Cluster3.apply(new TreeMap<>(), messages);
    }

    private static Map<ItemKey, Assignment> items() {
        var items = new TreeMap<ItemKey, Assignment>();
        for (int i = 0; i < ROWS; i++) {
            items.put(key(i), item(i, ""));
        }
        return items;
    }

    private static ItemKey key(int number) {
        return ItemKey.endpoint("net", "task" + number);
    }

    private static Assignment item(int number, String address) {
        return Assignment.newBuilder()
                .setEndpoint(NetworkEndpoint.newBuilder()
                        .setNetworkId("net")
                        .setTaskId("task" + number)
                        .setAddress(address))
                .build();
    }
}
