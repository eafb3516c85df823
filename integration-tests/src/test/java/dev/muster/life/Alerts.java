package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.releases.Outside;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One truth about health: {@code muster status}, the dashboard's headline, the metrics and the notifications agree with
 * each other, and with what the containers and the ledger's client see. Not thread-safe.
 */
final class Alerts {
    private static final long MAX_SILENT_SECONDS = 60;
    private static final long MICROS = 1_000_000;
    private static final Pattern MESSAGE = Pattern.compile(
            "(\\d+) (Resolved: )?(?:No longer failing: )?((?:Node|Service|Route|Stack|Volume) \\S+|\\S+ \\S+).*");

    /** A line that the receiver has got, at a second since 1970. */
    private record Message(long at, boolean resolves, String subject, String text) {
        boolean isLoss() {
            return text.matches(".*Volume \\S+ (is no longer backed up|no longer has a standby copy).*");
        }

        /** A past failover is never resolved, and an obstacle is not if its service is removed. */
        boolean isOfFailover() {
            return text.matches("\\d+ [^.]*Service \\S+ (failed|would not fail|does not fail) over.*");
        }
    }

    private final Life life;
    private final Outside outside;

    /** What the events since the settled state before the last one may have broken. A message takes some time. */
    private final Set<String> causes = new HashSet<>();

    private final Set<String> earlierCauses = new HashSet<>();
    private int checkedMessages;

    Alerts(Life life, Outside outside) {
        this.life = life;
        this.outside = outside;
    }

    void turnOn() {
        life.type("echo " + outside.receiverUrl()
                        + " | muster secret create chat - && muster swarm update --notify chat")
                .ok();
        life.await(() -> assertThat(messages()).isNotEmpty());
        checkedMessages = messages().size();
    }

    /** A host or a daemon has gone or come, so anything may be reported. */
    void disturbed() {
        causes.add("");
    }

    /** The messages about lost protection. */
    List<String> losses() {
        return allMessages().stream().filter(Message::isLoss).map(Message::text).toList();
    }

    void awaitMessage(String text) {
        life.await(() -> assertThat(outside.notifications(text))
                .as("the messages with '%s'", text)
                .isNotEmpty());
    }

    /** Those that have to be resolved. */
    private List<Message> messages() {
        return allMessages().stream().filter(message -> !message.isLoss()).toList();
    }

    private List<Message> allMessages() {
        // The items of a list belong to the line before them.
        return String.join("\n", outside.notifications(""))
                .replaceAll("\n\\d+ - ", " - ")
                .lines()
                .map(MESSAGE::matcher)
                .filter(Matcher::matches)
                .map(line ->
                        new Message(Long.parseLong(line.group(1)), line.group(2) != null, line.group(3), line.group()))
                .toList();
    }

    List<JsonNode> problems() {
        var status = life.cluster.type(life.model.manager(), "muster status --format json");
        var problems = status.out().lines().map(Alerts::parse).toList();
        assertThat(status.exit())
                .as("the exit code of status: %s%s", status.out(), status.err())
                .isEqualTo(problems.stream().anyMatch(Alerts::fails) ? 1 : 0);
        return problems;
    }

    private static JsonNode parse(String line) {
        try {
            return new JsonMapper().readTree(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean fails(JsonNode problem) {
        return problem.path("Severity").asText().equals("failing");
    }

    private static String name(JsonNode problem) {
        return problem.path("Name").asText();
    }

    /** A lost task rightly rolls a release back. An operator dismisses that, and releases again. */
    List<Runnable> dismissals() {
        var problems = problems();
        if (!causes.contains("") && !earlierCauses.contains("")) {
            return List.of();
        }
        return problems.stream()
                .filter(problem -> Set.of("deploy", "update")
                        .contains(problem.path("Topic").asText()))
                .<Runnable>map(problem -> () -> life.type("muster status --dismiss " + name(problem)))
                .toList();
    }

    void check(Census census, TaskPromises tasks, Reported reported, String headline) {
        var model = life.model;
        var problems = problems();
        var named = assertThat(problems.stream().map(Alerts::name).toList()).as("the problems");
        var failing = problems.stream().filter(Alerts::fails).toList();
        var fails = assertThat(failing.stream().map(Alerts::name).toList()).as("what fails");
        for (var service : EnumSet.complementOf(EnumSet.of(Service.ALONE))) {
            int running = census.of(service).size();
            // The app waits for its cache, whose failure is the problem.
            if (running == 0 && service != Service.SHOP_APP) {
                fails.contains("" + service);
            } else if (model.failedUpdates.contains(service)
                    || (running < model.desired(service) && service != Service.SHOP_APP)) {
                named.contains("" + service);
            } else if (!tasks.mayWait(service)) {
                named.doesNotContain("" + service);
            }
        }
        if (model.off != Model.NO_HOST) {
            fails.contains("node-" + model.off);
        } else if (model.allHostsActive() && model.failedUpdates.isEmpty()) {
            named.isEmpty();
        }
        if (!problems.isEmpty()) {
            var worst = name(problems.getFirst());
            assertThat(headline)
                    .as("the headline")
                    .satisfiesAnyOf(
                            text -> assertThat(text).startsWith(worst + " "),
                            text -> assertThat(text).endsWith(" because " + worst + " stopped responding."));
        }
        assertThat(life.cluster
                        .type(reported.leader(), "curl -fsS -m 20 127.0.0.1:9323/metrics | grep ^muster_problems")
                        .lines())
                .map(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .as("the failing problems and the warnings in the metrics")
                .containsExactly(failing.size(), problems.size() - failing.size());
        var open = String.join("\n", open(messages()).values());
        for (var problem : failing) {
            if (problem.path("LostNode").asText().isEmpty() && !Failovers.isRefusal(problem)) {
                assertThat(open).as("the messages that are not resolved").contains(name(problem));
            }
        }
    }

    /** The texts, by subject. */
    private static Map<String, String> open(List<Message> messages) {
        var open = new HashMap<String, String>();
        for (var message : messages) {
            if (message.resolves()) {
                open.remove(message.subject());
            } else if (!message.isOfFailover()) {
                open.put(message.subject(), message.text());
            }
        }
        return open;
    }

    /** At a settled state: each message since the last one has a cause, and each long outage has had a message. */
    void settled(Set<Service> touched) {
        touched.forEach(service -> causes.add("Service " + service));
        if (touched.contains(Service.WEB)) {
            causes.add("Route ");
        }
        if (!life.model.allHostsActive()) {
            disturbed();
        }
        var messages = messages();
        for (var message : messages.subList(checkedMessages, messages.size())) {
            life.note("    told: " + message.text());
            assertThat(message.resolves()
                            || message.text().contains("No longer failing: ")
                            || Stream.concat(causes.stream(), earlierCauses.stream())
                                    .anyMatch(message.subject()::startsWith))
                    .as("a cause of the message %s", message.text())
                    .isTrue();
        }
        checkedMessages = messages.size();
        earlierCauses.clear();
        earlierCauses.addAll(causes);
        causes.clear();
        checkOutages(messages);
    }

    private void checkOutages(List<Message> messages) {
        var writes = life.ledger.acknowledged().stream()
                .map(write -> write / MICROS)
                .sorted()
                .toList();
        for (int i = 1; i < writes.size(); i++) {
            long from = writes.get(i - 1);
            long to = writes.get(i);
            if (to - from > MAX_SILENT_SECONDS) {
                var before =
                        messages.stream().filter(message -> message.at() < from).toList();
                assertThat(!open(before).isEmpty()
                                || messages.stream()
                                        .anyMatch(one -> !one.resolves() && one.at() >= from && one.at() <= to))
                        .as(
                                "a message during the %d s from %s in which no write was acknowledged",
                                to - from, Instant.ofEpochSecond(from))
                        .isTrue();
            }
        }
    }

    /** Every message is resolved in the end. One that stands for several names only its first subject. */
    void turnOff() {
        life.await(() -> {
            var resolved = String.join("\n", outside.notifications("Resolved: "));
            var messages = messages();
            assertThat(open(messages.subList(1, messages.size())).keySet())
                    .as("what was never resolved")
                    .allMatch(subject -> resolved.contains(subject));
        });
        assertThat(losses()).noneMatch(text -> text.contains("Resolved: "));
        life.type("muster swarm update --notify '' && muster secret rm chat").ok();
    }
}
