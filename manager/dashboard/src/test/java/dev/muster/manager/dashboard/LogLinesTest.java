package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import dev.muster.api.LogContext;
import dev.muster.api.LogMessage;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.Timestamps;
import dev.muster.api.log.LogOrder;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.rpc.Responses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The log lines that a browser receives. The nodes are faked by a list of lines, which they send in their own order,
 * task by task.
 */
class LogLinesTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int TASKS = 5;

    private final Random random = new Random(3);
    private final List<LogMessage> written = new ArrayList<>();
    private final List<LogOptions> asked = new ArrayList<>();
    private final List<ServiceLogsResponse> live = new ArrayList<>();
    private final ClusterStates states = new ClusterStates();
    private final LocalLog log = new LocalLog(states);
    private final Control control = TestControl.of(
            log,
            this::read,
            _ -> {
                throw ControlFailure.unavailable("there are no containers");
            },
            () -> Simulation.START);
    private final LogLines lines = new LogLines(TestPages.context(states::current, control, () -> Simulation.START));

    @BeforeEach
    void cluster() {
        log.propose(new ChangeSetBuilder(Simulation.START, "test")
                .create(Specs.node("node1").build())
                .build());
    }

    /** As nodes answer. */
    private void read(LogSelector selector, LogOptions options, Responses<ServiceLogsResponse> sink)
            throws IOException {
        asked.add(options);
        sink.send(ServiceLogsResponse.newBuilder().setSearched(true).build());
        if (options.getFollow()) {
            for (ServiceLogsResponse response : live) {
                sink.send(response);
            }
            return;
        }
        var byTask = written.stream()
                .filter(line ->
                        !options.hasBefore() || LogOrder.PLACES.compare(LogOrder.of(line), options.getBefore()) < 0)
                .collect(Collectors.groupingBy(line -> line.getContext().getTaskId()));
        var tasks = new ArrayList<>(byTask.values());
        Collections.shuffle(tasks, random);
        for (List<LogMessage> all : tasks) {
            var last = all.subList(Math.max(0, all.size() - (int) options.getTail()), all.size());
            sink.send(ServiceLogsResponse.newBuilder().addAllMessages(last).build());
        }
    }

    private static LogMessage line(String taskId, int millis, long position, String text) {
        return LogMessage.newBuilder()
                .setContext(LogContext.newBuilder().setTaskId(taskId))
                .setTimestamp(Timestamps.of(Simulation.START.plusMillis(millis)))
                .setPosition(position)
                .setLine(ByteString.copyFromUtf8(text + "\n"))
                .build();
    }

    private String ask(String address) throws IOException {
        var exchange = new AskedExchange("GET", "/lines?node=node1&" + address, Map.of(), "");
        lines.send(exchange.by(HttpCaller.ROOT), () -> exchange.stream(200, ""));
        assertThat(exchange.status()).isEqualTo(200);
        return exchange.answer();
    }

    private static List<JsonNode> parsed(String answer) {
        return answer.lines()
                .filter(line -> !line.isEmpty())
                .map(LogLinesTest::json)
                .toList();
    }

    private static JsonNode json(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> texts(List<JsonNode> lines) {
        return lines.stream()
                .filter(line -> line.has("text"))
                .map(line -> line.get("text").get(0).get(0).textValue())
                .toList();
    }

    /** Many have the same time. */
    @Test
    void aGapInASearchIsMarkedAndAChangeOfLeaderIsNoWarning() throws IOException {
        written.add(line("t1", 1, 1, "hit"));
        written.add(line("t1", 2, 9, "hit").toBuilder().setApart(true).build());
        live.add(ServiceLogsResponse.newBuilder().setWarning("node elm is down").build());
        live.add(ServiceLogsResponse.newBuilder()
                .setWarning("gone")
                .setLeaderChanged(true)
                .build());
        assertThat(ask("q=hit&follow=1"))
                .contains("{\"interrupted\":\"gone\"}")
                .containsOnlyOnce("\"apart\":true")
                .contains("{\"warning\":\"node elm is down\"}");
    }

    @Test
    void pageByPageEveryLineOfAllTasksComesOnceAndInOrder() throws IOException {
        for (int i = 0; i < 400; i++) {
            written.add(line("task" + random.nextInt(TASKS), i / 20, i, "line " + i));
        }
        List<String> expected = written.stream()
                .sorted((one, other) -> LogOrder.PLACES.compare(LogOrder.of(one), LogOrder.of(other)))
                .map(line -> line.getLine().toStringUtf8().strip())
                .toList();

        List<String> read = new ArrayList<>();
        String before = "";
        boolean older = true;
        while (older) {
            List<JsonNode> page = parsed(ask("tail=30" + before));
            read.addAll(0, texts(page));
            older = page.getLast().get("older").booleanValue();
            before = page.getFirst().has("place")
                    ? "&before=" + page.getFirst().get("place").textValue()
                    : before;
        }
        assertThat(read).isEqualTo(expected);
    }

    @Test
    void newLinesFollowThoseOfThePageWithoutAGap() throws IOException {
        written.addAll(List.of(line("a", 1, 1, "old"), line("a", 5, 2, "a2"), line("b", 9, 1, "b1")));
        live.add(ServiceLogsResponse.newBuilder()
                .addMessages(line("c", 3, 8, "is on an older page"))
                .addMessages(line("a", 10, 3, "a3"))
                .setWarning("node elm is not available")
                .build());
        List<JsonNode> answer = parsed(ask("tail=2&follow=1"));

        assertThat(texts(answer)).containsExactly("a2", "b1", "a3");
        assertThat(answer.getLast().get("warning").textValue()).isEqualTo("node elm is not available");
        assertThat(asked.getLast().getAfterList())
                .containsExactly(LogOrder.of(line("a", 5, 2, "")), LogOrder.of(line("b", 9, 1, "")));
        assertThat(asked.getLast().hasTail()).isFalse();
    }

    @Test
    void linesAboveTheRateLimitAreCounted() throws IOException {
        var rateLimit = ServiceLogsResponse.newBuilder();
        for (int i = 0; i < 2500; i++) {
            rateLimit.addMessages(line("a", i, i, "x"));
        }
        live.add(rateLimit.build());
        assertThat(texts(parsed(ask("follow=1")))).hasSize(2000);

        var second = new LineRateLimit(2);
        assertThat(List.of(
                        second.allows(Simulation.START),
                        second.allows(Simulation.START),
                        second.allows(Simulation.START)))
                .containsExactly(true, true, false);
        assertThat(second.takeLeftOut(Simulation.START)).isZero();
        assertThat(second.takeLeftOut(Simulation.START.plusSeconds(1))).isEqualTo(1);
        assertThat(second.allows(Simulation.START.plusSeconds(1))).isTrue();
    }

    @Test
    void hitsAreMarkedAndLinesAroundThemToo() throws IOException {
        written.add(line("a", 1, 1, "GET /").toBuilder().setNear(true).build());
        written.add(line("a", 2, 2, "\u001b[31mfatal:\u001b[0m PAYMENTS_URL is not set"));
        List<JsonNode> answer = parsed(ask("q=payment"));
        assertThat(answer.get(0).get("near").booleanValue()).isTrue();
        assertThat(answer.get(1).get("text"))
                .hasToString(
                        "[[\"fatal:\",\"a1\",0],[\" \",\"\",0],[\"PAYMENT\",\"\",1],[\"S_URL is not set\",\"\",0]]");
        assertThat(asked.getFirst().getPattern()).isEqualTo("payment");
        assertThat(asked.getFirst().getAround()).isEqualTo(3);
    }

    @Test
    void allLinesCanBeDownloadedAsText() throws IOException {
        written.addAll(List.of(line("b", 2, 1, "\u001b[1msecond\u001b[0m"), line("a", 1, 1, "first")));
        assertThat(ask("download=1")).isEqualTo("""
            2026-01-01T00:00:00.001000000Z a | first
            2026-01-01T00:00:00.002000000Z b | second
            """);
    }

    @Test
    void refusesAnInvalidQuery() {
        for (String address : new String[] {"q=/a(b/", "since=soon", "tail=x", "before=x"}) {
            assertThatThrownBy(() -> ask(address))
                    .as(address)
                    .isInstanceOfSatisfying(
                            HttpFailure.class,
                            refusal -> assertThat(refusal.status()).isEqualTo(400));
        }
    }

    @Test
    void aDownloadCannotControlATerminal() throws IOException {
        written.add(line("a", 1, 1, "\u001b]0;title\u0007one\ttwo"));
        assertThat(ask("download=1")).endsWith("a | \\u001b]0;title\\u0007one\ttwo\n");
    }
}
