package dev.muster.differential;

import dev.muster.cluster.Run;
import dev.muster.cluster.UnixHttp;
import dev.muster.differential.Conversation.Exchange;
import dev.muster.differential.Scenario.Command;
import dev.muster.differential.Scenario.Look;
import dev.muster.differential.Scenario.Remark;
import dev.muster.differential.Scenario.Step;
import dev.muster.host.FileTrees;
import dev.muster.host.Sleep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * Runs scenarios and conversations on a real Docker Swarm and writes the results into their files.
 * {@code RecordMain FOLDER SOCKET IMAGE HOSTNAME,HOSTNAME,HOSTNAME [NAME...]}
 */
final class RecordMain {
    /** Longer than any delay that scenarios ask for, and than Docker's own between two steps. */
    private static final Duration SETTLED = Duration.ofSeconds(7);

    private static final Duration LOOK = Duration.ofMillis(500);
    private static final Duration BOUND = Duration.ofSeconds(90);
    private static final int AT_ONCE = 8;

    private RecordMain() {}

    public static void main(String[] args) throws Exception {
        Path socket = Path.of(args[1]);
        Swarm swarm = new Swarm(
                line -> Run.command(BOUND, List.of("sh", "-c", "docker -H unix://" + socket + " " + line)),
                new UnixHttp(socket),
                args[2],
                List.of(args[3].split(",", -1)));
        List<String> names = List.of(args).subList(4, args.length);
        List<Scenario> chosen = Scenario.all(Path.of(args[0])).stream()
                .filter(scenario -> names.isEmpty() || names.contains(scenario.name()))
                .toList();
        List<Conversation> conversations = Conversation.all(Path.of(args[0], "api")).stream()
                .filter(conversation -> names.isEmpty() || names.contains("api/" + conversation.name()))
                .toList();
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            var talks = conversations.stream()
                    .map(conversation -> threads.submit(() -> record(conversation, swarm)))
                    .toList();
            for (var talk : talks) {
                talk.get();
            }
            var runs = chosen.stream()
                    .filter(scenario -> !scenario.alone())
                    .map(scenario -> threads.submit(() -> record(scenario, swarm)))
                    .toList();
            for (var run : runs) {
                run.get();
            }
        }
        for (Scenario scenario : chosen) {
            if (scenario.alone()) {
                record(scenario, swarm);
            }
        }
        if (names.isEmpty() || names.contains("engine")) {
            recordEngine(Path.of(args[0], "engine").toAbsolutePath(), socket, swarm.image());
        }
    }

    private static void recordEngine(Path folder, Path socket, String image) throws IOException {
        var variables = "export DOCKER_BUILDKIT=1 DOCKER_HOST=unix://" + socket + "\n";
        var work = Files.createTempDirectory("engine");
        try {
            var engine = new EngineCases.Engine(
                    script -> Run.command(BOUND, List.of("sh", "-c", variables + script)), folder, work, image);
            for (var name : List.of("containers.txt", "dockerfiles.txt")) {
                EngineCases.read(folder.resolve(name)).record(engine);
                System.err.println("recorded: " + name);
            }
        } finally {
            FileTrees.delete(work);
        }
    }

    private static Conversation record(Conversation conversation, Swarm swarm) throws IOException {
        var caller = new Conversation.Caller(swarm, InstantSource.system());
        List<Exchange> recorded = new ArrayList<>();
        for (Exchange exchange : conversation.exchanges()) {
            recorded.add(exchange.remark() ? exchange : new Exchange(exchange.call(), answer(exchange, caller)));
        }
        conversation.write(recorded);
        System.err.println("recorded: " + conversation.name());
        return conversation;
    }

    private static List<String> answer(Exchange exchange, Conversation.Caller caller) throws IOException {
        return exchange.asks()
                ? settled(exchange.call(), () -> caller.answer(exchange.call()))
                : caller.answer(exchange.call());
    }

    private static Scenario record(Scenario scenario, Swarm swarm) throws IOException {
        List<Step> recorded = new ArrayList<>();
        for (Step step : scenario.steps()) {
            recorded.add(
                    switch (step) {
                        case Remark remark -> remark;
                        case Command command -> run(scenario, command, swarm);
                        case Look look ->
                            look.recorded(settled(
                                    look.text(), () -> new ServiceView(swarm, look.detail()).lines(look.service())));
                    });
        }
        scenario.write(recorded);
        System.err.println("recorded: " + scenario.name());
        return scenario;
    }

    private static Command run(Scenario scenario, Command command, Swarm swarm) {
        Run run = swarm.run(command.line());
        if (run.exit() == 0 == command.refused()) {
            throw new IllegalStateException(scenario.name() + ": " + run);
        }
        return command;
    }

    /** Something that can be looked at again and again. */
    private interface Observation {
        List<String> lines() throws IOException;
    }

    private static List<String> settled(String what, Observation observation) throws IOException {
        long quiet = SETTLED.dividedBy(LOOK);
        List<String> last = List.of();
        long same = 0;
        for (long looks = BOUND.dividedBy(LOOK); looks > 0 && same < quiet; looks--) {
            List<String> now = observation.lines();
            same = now.equals(last) ? same + 1 : 0;
            last = now;
            Sleep.sleep(LOOK);
        }
        if (same < quiet) {
            throw new IllegalStateException(what + " does not settle: " + last);
        }
        return last;
    }
}
