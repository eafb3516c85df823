package dev.muster.manager.dashboard.view.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.log.LogPattern;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogsViewTest {
    private final Simulation cluster = new Simulation(1);

    @BeforeEach
    void services() {
        cluster.nodes(2);
        cluster.create(Specs.replicated("web", 2));
        cluster.create(Specs.replicated("shop_cart", 1));
        cluster.run(Duration.ofSeconds(5));
    }

    private LogsView view(Map<String, List<String>> address) {
        var query = LogSearch.of(name -> address.getOrDefault(name, List.of()));
        return LogsView.of(
                PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now()), "", query, new Query(new TreeMap<>()));
    }

    @Test
    void servicesTasksAndNodesAreMixedAsTheAddressSays() {
        LogsView view = view(Map.of(
                "service", List.of("shop_cart"),
                "task", List.of("web.2"),
                "node", List.of("node1"),
                "q", List.of("a b"),
                "since", List.of("1h")));
        String task = cluster
                .state()
                .tasksByService(
                        cluster.state().serviceNamed("web").orElseThrow().getId())
                .stream()
                .filter(one -> one.getSlot() == 2)
                .findFirst()
                .orElseThrow()
                .getId();
        assertThat(view.summary().sentence()).isEqualTo("Logs of shop_cart and web.2 on node1");
        assertThat(view.words()).isEqualTo("with “a b” in the last 1h");
        assertThat(view.lines())
                .isEqualTo("/lines?follow=1&tail=500&service=shop_cart&task=" + task + "&node=node1&since=1h&q=a+b");
        assertThat(view.chips())
                .contains(new LogsView.Chip(
                        new LogSearch.Field("node", "node1"), "?service=shop_cart&task=web.2&since=1h&q=a+b"));
        assertThat(view.live()).isTrue();
    }

    @Test
    void reportsAnInvalidQuery() {
        assertThat(view(Map.of()).summary().sentence()).isEqualTo("Which logs do you want to read?");
        assertThat(view(Map.of("task", List.of("web.9"))).summary().sentence()).isEqualTo("There is no task web.9.");
        LogsView bad = view(Map.of("service", List.of("web"), "q", List.of("/a(b/")));
        assertThat(bad.problem()).isEqualTo("Missing closing ) at character 2 of the pattern.");
        assertThat(bad.lines()).isEmpty();
        assertThat(view(Map.of("service", List.of("web"), "until", List.of("soon")))
                        .problem())
                .contains("\"soon\"");
    }

    @ParameterizedTest
    @CsvSource({
        "14:30, 2026-01-01T14:30:00Z",
        "2025-12-30 14:30 UTC, 2025-12-30T14:30:00Z",
        "2025-12-30 14:30:05\u00a0UTC, 2025-12-30T14:30:05Z",
        "15:30, 2025-12-31T15:30:00Z",
        "1h, 2026-01-01T14:00:00Z",
        "2025-12-24, 2025-12-24T00:00:00Z"
    })
    void aTimeOfDayIsTheLastOne(String text, String time) {
        assertThat(LogTime.parse(text, Instant.parse("2026-01-01T15:00:00Z"))).isEqualTo(time);
    }

    private static Terminal.Piece piece(String text, String css) {
        return new Terminal.Piece(text, css, false);
    }

    @Test
    void coloursBecomeClassesAndOtherControlsAreShown() {
        assertThat(Terminal.pieces(
                        "\u001b[1;31merror\u001b[22m:\u001b[m disk \u001b[2K\u0007full\u202e\r\n", Optional.empty()))
                .containsExactly(piece("error", "a1 bold"), piece(":", "a1"), piece(" disk ␇full\\u202e", ""));
        assertThat(Terminal.pieces("\u001b[38;5;208morange\u001b[38;2;90;90;95mgrey\u001b[94mblue", Optional.empty()))
                .containsExactly(piece("orange", "a3"), piece("grey", ""), piece("blue", "a4"));
        assertThat(Terminal.pieces("a \u001b[32mgood day", Optional.of(LogPattern.of("a g"))))
                .containsExactly(
                        new Terminal.Piece("a ", "", true),
                        new Terminal.Piece("g", "a2", true),
                        new Terminal.Piece("ood day", "a2", false));
    }
}
