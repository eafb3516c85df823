package dev.muster.manager.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.dashboard.view.ClusterHealth.Lacking;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The sentence on top of the overview. */
class ClusterHealthTest {
    private static final FailureTolerance MAY = new FailureTolerance(FailureTolerance.Kind.NOTHING, "", "");

    /** All is well with 8 nodes and 9 services. */
    private static ClusterHealth well() {
        return new ClusterHealth(
                8,
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                9,
                Optional.empty(),
                true,
                List.of(),
                List.of(),
                MAY);
    }

    private static ClusterHealth down(String... names) {
        return new ClusterHealth(
                200,
                List.of(names),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                9,
                Optional.empty(),
                true,
                List.of(),
                List.of(),
                MAY);
    }

    private static ClusterHealth with(ClusterHealth one, List<Lacking> lacking, List<String> unhealthy) {
        return new ClusterHealth(
                one.nodes(),
                one.down(),
                one.silent(),
                one.shared(),
                one.failing(),
                lacking,
                List.of(),
                unhealthy,
                one.services(),
                one.unsettled(),
                one.publishes(),
                one.unserved(),
                List.of(),
                one.tolerance());
    }

    private static ClusterHealth with(ClusterHealth one, FailureTolerance tolerance, List<String> unserved) {
        return new ClusterHealth(
                one.nodes(),
                one.down(),
                one.silent(),
                one.shared(),
                one.failing(),
                one.lacking(),
                List.of(),
                one.unhealthy(),
                one.services(),
                one.unsettled(),
                one.publishes(),
                unserved,
                List.of(),
                tolerance);
    }

    private static ClusterHealth sharing(ClusterHealth one, SharedLabel label) {
        return new ClusterHealth(
                one.nodes(),
                one.down(),
                one.silent(),
                Optional.of(label),
                List.of(),
                one.lacking(),
                List.of(),
                one.unhealthy(),
                one.services(),
                one.unsettled(),
                one.publishes(),
                one.unserved(),
                List.of(),
                one.tolerance());
    }

    static Stream<Arguments> sentences() {
        var reports = new Lacking("data_reports", 0, 2);
        var checkout = new Lacking("shop_checkout", 3, 4);
        return Stream.of(
                Arguments.of(
                        well(),
                        "ok",
                        "All services are healthy.",
                        "If one node fails, its tasks can run on the others."),
                Arguments.of(
                        with(
                                well(),
                                new FailureTolerance(FailureTolerance.Kind.PINNED, "maple", "orders-db"),
                                List.of()),
                        "ok",
                        "All services are healthy.",
                        "If maple fails, orders-db has nowhere to go."),
                Arguments.of(
                        with(well(), new FailureTolerance(FailureTolerance.Kind.FULL, "maple", ""), List.of()),
                        "ok",
                        "All services are healthy.",
                        "If maple fails, the others have no room for its tasks."),
                Arguments.of(
                        down("spruce"),
                        "bad",
                        "spruce is down.",
                        "Every published port is still served. One more node may fail."),
                Arguments.of(
                        with(
                                down("spruce"),
                                new FailureTolerance(FailureTolerance.Kind.MAJORITY, "", ""),
                                List.of("web")),
                        "bad",
                        "spruce is down.",
                        "Nobody answers at a published port of web. If one more manager fails, nothing can be"
                                + " changed until it is back."),
                Arguments.of(
                        with(down("spruce"), List.of(reports, checkout), List.of()),
                        "bad",
                        "1 node is down and 2 services are short of tasks.",
                        "Every published port is still served. One more node may fail."),
                Arguments.of(
                        sharing(down("c1", "c2", "c3"), new SharedLabel("rack", "c3", 0)),
                        "bad",
                        "3 of 200 nodes are down, all of them in rack c3.",
                        "Every published port is still served. One more node may fail."),
                Arguments.of(
                        sharing(
                                with(down("c1", "c2"), List.of(checkout), List.of()),
                                new SharedLabel("disk", "old", 0)),
                        "bad",
                        "2 of 200 nodes are down, all of them with disk=old.",
                        "1 service is short of tasks. Every published port is still served. One more node may fail."),
                Arguments.of(
                        with(well(), List.of(checkout), List.of()),
                        "warn",
                        "shop_checkout has 3 of 4 running.",
                        "Every published port is still served."),
                Arguments.of(
                        with(well(), List.of(reports), List.of("shop_web")),
                        "bad",
                        "1 service is short of tasks and 1 service needs attention.",
                        "Every published port is still served."));
    }

    @ParameterizedTest
    @MethodSource("sentences")
    void saysWhatIsWrongAndWhatThatMeans(ClusterHealth situation, String mark, String sentence, String more) {
        Summary summary = situation.summary();
        assertThat(summary.mark().css()).isEqualTo(mark);
        assertThat(summary.sentence()).isEqualTo(sentence);
        assertThat(summary.more()).isEqualTo(more);
    }
}
