package dev.muster.manager.node.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.LogOptions;
import dev.muster.api.LogPlace;
import dev.muster.api.LogSelector;
import dev.muster.api.Timestamps;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Searches, and resuming after a given line, with nodes of two versions. */
class LogSearchTest {
    private static final LogSelector WEB =
            LogSelector.newBuilder().addServiceIds("0web").build();
    private static final LogOptions ALL =
            LogOptions.newBuilder().setStdout(true).setStderr(true).build();
    private static final LogOptions SEARCH =
            ALL.toBuilder().setPattern("error").setTail(10).build();

    @AutoClose("stop")
    private final LogBrokerFixture fixture = new LogBrokerFixture();

    private static LogPlace place(String taskId, int second, long position) {
        return LogPlace.newBuilder()
                .setTime(Timestamps.of(LogBrokerFixture.NOW.plusSeconds(second)))
                .setTaskId(taskId)
                .setPosition(position)
                .build();
    }

    @Test
    void eachTaskOfANodeThatBrokeOffGoesOnAfterItsOwnLastLine() {
        var one = fixture.connect("node1");
        var reader = fixture.read(WEB, SEARCH);
        one.line("web1", 9, 70);
        one.line("slow", 3, 20);
        LogBrokerFixture.await("both lines", () -> reader.lines.size() == 2);
        one.breakOff();
        LogBrokerFixture.await("the node to be asked again", () -> one.told.size() == 2);

        assertThat(one.asked().getOptions())
                .isEqualTo(SEARCH.toBuilder()
                        .addAllAfter(List.of(place("slow", 3, 20), place("web1", 9, 70)))
                        .build());
    }

    @Test
    void aNodeHearsOnlyOfItsOwnTasksWhereToGoOn() {
        var one = fixture.connect("node1");
        var two = fixture.connect("node2");
        fixture.read(
                WEB,
                ALL.toBuilder()
                        .addAfter(place("web1", 5, 7))
                        .addAfter(place("web2", 6, 0))
                        .build());

        assertThat(one.asked().getOptions().getAfterList()).containsExactly(place("web1", 5, 7));
        assertThat(two.asked().getOptions().getAfterList()).containsExactly(place("web2", 6, 0));
    }

    @Test
    void nodesNarrowAService() {
        var one = fixture.connect("node1");
        var two = fixture.connect("node2");
        var reader = fixture.read(WEB.toBuilder().addNodeIds("node2").build(), ALL);
        assertThat(two.asked().getSelector()).isEqualTo(WEB);
        two.line("b", 1);
        LogBrokerFixture.await("its line", () -> reader.texts().equals(List.of("b")));
        assertThat(one.told).isEmpty();
    }
}
