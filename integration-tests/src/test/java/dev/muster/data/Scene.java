package dev.muster.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.Run;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import dev.muster.data.Writers.Writer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;

/** The services of all kinds on one cluster, and the check of each {@link Outcome}. One thread. */
final class Scene implements AutoCloseable {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Pattern FORGET = Pattern.compile("muster volume forget ([\\w/@.-]*\\w)");

    /** A service's writer when it was last seen, and its log then. */
    private record Seen(Writer writer, List<String> log) {}

    /**
     * @param waiting why each task that should run does not
     * @param rejected whether a node has rejected one of its tasks
     */
    private record Managed(JsonNode spec, List<String> waiting, int running, boolean rejected) {}

    private final TestCluster cluster;
    private final Writers writers;
    private final Map<String, Seen> seen = new HashMap<>();
    private final Map<String, Seen> remembered = new HashMap<>();
    private Map<String, Managed> before = Map.of();
    private Set<String> oldTasks = Set.of();

    /** The services that had a second container when the event began, such as a frozen one. */
    private Set<String> twoAtFirst = Set.of();

    /** The host that is not in service, or 0. */
    private int away;

    /** Whether that host is cut off, and so still has its containers. */
    private boolean cutOff;

    Scene(TestCluster cluster) {
        this.cluster = cluster;
        this.writers = new Writers(cluster);
    }

    void away(int host, boolean cut) {
        away = host;
        cutOff = cut;
    }

    /** Call it before each event. */
    void begin() {
        var all = writers.all();
        all.forEach((service, its) -> {
            var acting = its.stream()
                    .filter(writer -> its.size() == 1 || writer.host() != away)
                    .toList();
            if (acting.size() == 1) {
                seen.put(service, new Seen(acting.getFirst(), acting.getFirst().log()));
            }
        });
        oldTasks = all.values().stream().flatMap(List::stream).map(Writer::task).collect(Collectors.toSet());
        twoAtFirst = all.entrySet().stream()
                .filter(its -> its.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        before = managed();
        writers.countAnew();
    }

    /** Notes the present files, for {@link #expectRemembered}. */
    void remember() {
        remembered.putAll(seen);
    }

    void expectRemembered() {
        seen.putAll(remembered);
    }

    /** Kills every writer, as a crash does. */
    void crash() {
        writers.all().values().stream()
                .flatMap(List::stream)
                .flatMap(writer -> ProcessHandle.of(writer.pid()).stream())
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** The names that the messages of waiting tasks tell a user to forget. */
    List<String> toForget() {
        return managed().values().stream()
                .flatMap(service -> service.waiting().stream())
                .flatMap(text -> FORGET.matcher(text).results().map(found -> found.group(1)))
                .distinct()
                .toList();
    }

    /** A new task's lease takes some rounds to come into force, and no command shows when. Until then, it would wait. */
    void awaitLeases() {
        Eventually.within(
                BOUND,
                () -> assertThat(writers.all().values().stream().flatMap(List::stream))
                        .filteredOn(writer -> writer.service().endsWith("_shared"))
                        .allMatch(writer -> Collections.frequency(writer.log(), writer.task()) > 90));
    }

    /** Waits until the host has no writer, and the managers want none that does not run. */
    void awaitNoneOn(int host) {
        Eventually.within(BOUND, () -> {
            assertThat(writers.all().values().stream().flatMap(List::stream))
                    .allMatch(writer -> writer.host() != host && !writer.log().isEmpty());
            assertThat(managed().values()).allMatch(service -> service.waiting().isEmpty());
        });
    }

    /**
     * Waits until all services have their outcome together.
     *
     * @param replaces whether the event replaces every task
     */
    void require(Map<Wanted, Outcome> outcomes, Map<String, Run> answers, boolean replaces) {
        SoftAssertions.assertSoftly(softly -> outcomes.forEach((service, outcome) -> {
            var answer = answers.get(service.name());
            if (answer != null) {
                softly.assertThat(answer)
                        .as(service.name())
                        .matches(
                                _ -> outcome == Outcome.REFUSED
                                        ? answer.exit() != 0
                                                && answer.err().contains(service.name())
                                                && answer.err().contains("To go ahead anyway")
                                        : answer.exit() == 0,
                                outcome.name());
            }
        }));
        Eventually.within(BOUND, () -> {
            var managed = managed();
            var all = writers.all();
            var problems = new TreeMap<String, String>();
            outcomes.forEach((service, outcome) -> {
                var its = all.getOrDefault(service.name(), List.of());
                var now = managed.getOrDefault(
                        service.name(), new Managed(MissingNode.getInstance(), List.of(), 0, false));
                problem(service, outcome, its, now, replaces)
                        .ifPresent(text -> problems.put(
                                service.name(),
                                "\n" + service.name() + " " + outcome + ": " + text + "; " + its + now.waiting()));
            });
            assertThat(problems.values()).isEmpty();
        });
        managed().forEach((name, service) -> service.waiting().forEach(text -> System.out.println(name + ": " + text)));
    }

    private Optional<String> problem(Wanted service, Outcome outcome, List<Writer> all, Managed now, boolean replaces) {
        var its =
                all.stream().filter(writer -> !cutOff || writer.host() != away).toList();
        int wanted = outcome == Outcome.WAITS || outcome == Outcome.NONE ? 0 : service.replicas();
        if (its.size() != wanted || now.running() != wanted) {
            return Optional.of(its.size() + " writers and " + now.running() + " running tasks, not " + wanted);
        }
        if (its.stream()
                .anyMatch(writer -> writer.host() == away || !writer.log().contains(writer.task()))) {
            return Optional.of("does not write on a host that is in service");
        }
        int most = writers.mostAtOnce(service.name());
        return switch (outcome) {
            case RUNS, OVERLAPS ->
                unless(!replaces || its.stream().noneMatch(writer -> oldTasks.contains(writer.task())), "not replaced")
                        .or(() -> unless(outcome == Outcome.RUNS || most > wanted, "the old task stopped first"))
                        .or(() -> unless(
                                service.kind() != Kind.UNCHANGED
                                        || service.otherSource()
                                        || its.stream()
                                                .allMatch(writer ->
                                                        writer.version().equals("" + service.version())),
                                "has the files of another image"));
            case NONE -> Optional.empty();
            case WAITS ->
                unless(now.rejected() || now.waiting().stream().anyMatch(text -> !text.isEmpty()), "no reason")
                        .or(() -> unless(most <= 1, most + " ran together"));
            case TWO, ONE -> unless(its.stream().anyMatch(this::hasFiles), "lacks the files");
            case KEEPS, MOVES, EMPTY, OTHER, SAME, REFUSED ->
                // A container that is frozen on a host that is cut off does not write, which the log shows.
                unless(most <= 1 || cutOff || twoAtFirst.contains(service.name()), most + " ran together")
                        .or(() -> ofOnlyWriter(outcome, its.getFirst()))
                        .or(() -> unless(
                                outcome != Outcome.REFUSED
                                        || now.spec()
                                                .equals(Objects.requireNonNull(before.get(service.name()))
                                                        .spec()),
                                "its spec has changed"));
        };
    }

    private Optional<String> ofOnlyWriter(Outcome outcome, Writer writer) {
        var log = writer.log();
        var last = seen.get(writer.service());
        if (outcome == Outcome.EMPTY || last == null) {
            return unless(!oldTasks.contains(writer.task()), "not replaced")
                    .or(() -> unless(log.stream().allMatch(writer.task()::equals), "has earlier files"));
        }
        if (outcome == Outcome.OTHER) {
            return unless(!log.contains(last.writer().task()), "has the earlier files");
        }
        boolean same = writer.task().equals(last.writer().task());
        return unless(
                        same == (outcome == Outcome.SAME || outcome == Outcome.REFUSED),
                        same ? "not replaced" : "replaced")
                .or(() -> unless(hasFiles(writer), "lacks the files"))
                .or(() -> unless(
                        outcome != Outcome.MOVES
                                || writer.host() != last.writer().host(),
                        "has not moved"))
                .or(() -> unless(takeTurns(log.subList(last.log().size(), log.size())), "two have written at a time"));
    }

    private boolean hasFiles(Writer writer) {
        var earlier = Objects.requireNonNull(seen.get(writer.service())).log();
        return !earlier.isEmpty() && Collections.indexOfSubList(writer.log(), earlier) == 0;
    }

    /** Whether no task has a line after the first one of its successor. */
    private static boolean takeTurns(List<String> log) {
        return log.stream()
                .distinct()
                .allMatch(task -> log.lastIndexOf(task) - log.indexOf(task) + 1 == Collections.frequency(log, task));
    }

    private static Optional<String> unless(boolean holds, String problem) {
        return holds ? Optional.empty() : Optional.of(problem);
    }

    /** What the managers say, by service. */
    private Map<String, Managed> managed() {
        var tasks = TaskView.api(cluster, "/tasks")
                .valueStream()
                .collect(Collectors.groupingBy(task -> task.path("ServiceID").asText()));
        var all = new TreeMap<String, Managed>();
        for (var service : TaskView.api(cluster, "/services")) {
            var history = tasks.getOrDefault(service.path("ID").asText(), List.of());
            var its = history.stream()
                    .filter(task -> task.path("DesiredState").asText().matches("running|ready"))
                    .toList();
            boolean rejected = history.stream()
                    .anyMatch(task -> task.at("/Status/State").asText().equals("rejected"));
            var waiting = its.stream()
                    // A task on a node that is down is kept, and says why.
                    .filter(task -> !task.at("/Status/State").asText().equals("running")
                            || !task.at("/Status/Err").asText().isEmpty())
                    .map(task -> task.at("/Status/Err").asText())
                    .toList();
            all.put(
                    service.at("/Spec/Name").asText(),
                    new Managed(service.path("Spec"), waiting, its.size() - waiting.size(), rejected));
        }
        return all;
    }

    @Override
    public void close() {
        writers.close();
    }
}
