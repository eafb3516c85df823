package dev.muster.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.UnixHttp;
import dev.muster.differential.Conversation.Exchange;
import dev.muster.differential.Scenario.Command;
import dev.muster.differential.Scenario.Look;
import dev.muster.differential.Scenario.Remark;
import dev.muster.differential.Scenario.Step;
import dev.muster.host.Sleep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that Muster's tasks go through the same states as Docker Swarm's, and that its API gives the same answers,
 * except for the documented differences.
 */
@OnCluster(managers = 1, workers = 2, daemons = "--oci-runtime crun")
@Tag("group.containers")
class DifferentialIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int AT_ONCE = 6;
    private static final Path RECORDED =
            TestCluster.repository().resolve("integration-tests/src/test/resources/differential");

    private final Swarm swarm;

    DifferentialIT(TestCluster cluster) {
        swarm = new Swarm(
                line -> cluster.type(1, "muster " + line),
                new UnixHttp(Path.of(cluster.dir().toString(), "node-1", "docker.sock")),
                "busybox:1.36",
                List.of("node-1", "node-2", "node-3"));
    }

    @Test
    @Order(1)
    void theApiAnswersWhatSwarmsAnswers() throws InterruptedException {
        Map<String, Runnable> conversations = new TreeMap<>();
        Conversation.all(RECORDED.resolve("api"))
                .forEach(conversation -> conversations.put(conversation.name(), () -> follow(conversation)));

        assertThat(differences(conversations, AT_ONCE)).isEmpty();
    }

    @Test
    @Order(2)
    void tasksGoThroughWhatSwarmsGoThrough() throws InterruptedException {
        compareTasks();
    }

    void compareTasks() throws InterruptedException {
        assertThat(differences(scenarios(scenario -> !scenario.alone()), AT_ONCE))
                .isEmpty();
    }

    @Test
    @Order(3)
    void nodesThatChangeMoveTheSameTasks() throws InterruptedException {
        assertThat(differences(scenarios(Scenario::alone), 1)).isEmpty();
    }

    private Map<String, Runnable> scenarios(Predicate<Scenario> which) {
        Map<String, Runnable> runs = new TreeMap<>();
        Scenario.all(RECORDED).stream()
                .filter(which)
                .forEach(scenario -> runs.put(scenario.name(), () -> run(scenario)));
        return runs;
    }

    /** The result of each run that differed from its file. */
    private static Map<String, String> differences(Map<String, Runnable> runs, int atOnce) throws InterruptedException {
        assertThat(runs).isNotEmpty();
        Map<String, String> found = new TreeMap<>();
        try (var threads = Executors.newFixedThreadPool(atOnce)) {
            Map<String, Future<?>> started = new TreeMap<>();
            runs.forEach((name, run) -> started.put(name, threads.submit(run)));
            for (var run : started.entrySet()) {
                try {
                    run.getValue().get();
                } catch (ExecutionException e) {
                    found.put(run.getKey(), String.valueOf(e.getCause().getMessage()));
                }
            }
        }
        return found;
    }

    private void follow(Conversation conversation) {
        var caller = new Conversation.Caller(swarm, InstantSource.system());
        var known = KnownDifferences.read(RECORDED.resolve("api/differences.md"));
        for (Exchange exchange : conversation.exchanges()) {
            if (exchange.asks()) {
                Eventually.within(SOON, () -> same(exchange, caller, known));
            } else if (!exchange.remark()) {
                same(exchange, caller, known);
            }
        }
    }

    private static void same(Exchange exchange, Conversation.Caller caller, KnownDifferences known) {
        String call = exchange.call();
        List<String> answer = caller.answer(call);
        if (!known.allow(call, answer, exchange.answer())) {
            List<String> expected = known.expected(call, exchange.answer());
            assertThat(known.shown(call, answer, expected)).as(call).isEqualTo(expected);
        }
    }

    private void run(Scenario scenario) {
        try {
            follow(scenario);
        } finally {
            if (scenario.alone()) {
                swarm.hostnames().forEach(node -> swarm.run("node update --availability active " + node));
            }
        }
    }

    private void follow(Scenario scenario) {
        for (Step step : scenario.steps()) {
            switch (step) {
                case Remark _ -> {}
                case Command command -> {
                    Run run = swarm.run(command.line());
                    assertThat(run.exit() != 0).as(run + "").isEqualTo(command.refused());
                }
                case Look look -> compare(look);
            }
        }
    }

    /** Compares twice, with a pause between, so that a transient state does not count as the final one. */
    private void compare(Look look) {
        Eventually.within(SOON, () -> {
            same(look);
            Sleep.sleep(Duration.ofSeconds(1));
            same(look);
        });
    }

    private void same(Look look) throws IOException {
        List<String> shown = shown(look);
        List<String> expected = look.expectedOfMuster();
        boolean same = shown.size() == expected.size();
        for (int i = 0; same && i < shown.size(); i++) {
            same = begins(expected.get(i)).matcher(shown.get(i)).matches();
        }
        if (!same && !(look.detail() == ServiceView.Detail.COUNT_PER_NODE && alike(shown, expected))) {
            assertThat(shown).as(look.text()).isEqualTo(expected);
        }
    }

    /** The same nodes and the same counts: which of equal nodes gets the odd task is chance. */
    private static boolean alike(List<String> shown, List<String> expected) {
        return IntStream.of(0, 1).allMatch(part -> parts(shown, part).equals(parts(expected, part)));
    }

    private static List<String> parts(List<String> lines, int part) {
        return lines.stream().map(line -> line.split(": ", -1)[part]).sorted().toList();
    }

    /** The same line, except that Muster's quoted texts may continue after Swarm's, with a reason or a remedy. */
    private static Pattern begins(String line) {
        String[] untilQuotes = line.split("\"(?=, |$)", -1);
        return Pattern.compile(Stream.of(untilQuotes).map(Pattern::quote).collect(Collectors.joining(".*\"")));
    }

    private List<String> shown(Look look) throws IOException {
        return new ServiceView(swarm, look.detail()).lines(look.service());
    }
}
