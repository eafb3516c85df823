package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The failovers of the {@link Ledger} that {@code muster status} has announced. The promise: each has left a host that
 * was lost, gives up no more than the label allows, is its service's first in an hour, and has had a notification. Not
 * thread-safe.
 */
final class Failovers {
    static final Duration PAUSE = Duration.ofHours(1);

    private static final Pattern MOVE = Pattern.compile("failed over from node-(\\d) to node-\\d");
    private static final Pattern LOSS = Pattern.compile("between (\\S+Z) and (\\S+Z) are lost");

    private record Failover(int from, Instant lostSince, Instant at) {}

    private final Life life;
    private final List<Failover> announced = new ArrayList<>();

    /** The hosts that have been off or isolated since the last settled state with all hosts up. */
    private final Set<Integer> lost = new HashSet<>();

    /** The time of the last failover of the database's present service. */
    private Optional<Instant> last = Optional.empty();

    Failovers(Life life) {
        this.life = life;
    }

    void hostIsLost(int host) {
        lost.add(host);
    }

    /** Reads the announcements, and returns how many there have been in this life. */
    int read() {
        for (var problem : life.alerts.problems()) {
            var move = MOVE.matcher(problem.path("Text").asText());
            if (move.find()) {
                var loss = LOSS.matcher(problem.path("Why").asText());
                Ledger.require(loss.find(), "a failover does not say what is lost: " + problem);
                var failover = new Failover(
                        Integer.parseInt(move.group(1)), Instant.parse(loss.group(1)), Instant.parse(loss.group(2)));
                if (!announced.contains(failover)) {
                    life.note("    status: " + move.group() + ", and the writes " + loss.group());
                    add(failover);
                    life.alerts.awaitMessage(loss.group());
                }
            }
        }
        return announced.size();
    }

    private void add(Failover failover) {
        Ledger.require(lost.contains(failover.from()), "a failover from a host that was not lost: " + failover);
        Ledger.require(
                !failover.lostSince().plus(life.ledger.maxLoss).isBefore(failover.at()),
                "a failover gives up more than " + life.ledger.maxLoss + ": " + failover);
        Ledger.require(
                last.stream().noneMatch(time -> time.plus(PAUSE).isAfter(failover.at())),
                "a second failover within an hour: " + failover);
        announced.add(failover);
        last = Optional.of(failover.at());
    }

    /** Whether a write of this time may be lost. The announced times are whole seconds. */
    boolean excuse(Instant write) {
        return announced.stream()
                .anyMatch(failover -> !write.isBefore(failover.lostSince())
                        && write.isBefore(failover.at().plusSeconds(1)));
    }

    static boolean isRefusal(JsonNode problem) {
        return problem.path("Text").asText().equals("does not fail over");
    }

    /** Passes if {@code muster status} fails because the database waits, with a reason that has this part. */
    void checkRefusal(String reason) {
        assertThat(life.alerts.problems())
                .filteredOn(Failovers::isRefusal)
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.path("Severity").asText()).isEqualTo("failing");
                    assertThat(problem.path("Why").asText()).isNotEmpty().contains(reason);
                });
    }

    boolean hasFailedOverWithin(Duration time) {
        return last.stream()
                .anyMatch(at -> at.plus(time).isAfter(InstantSource.system().instant()));
    }

    /** The announcements end with the service, and so does the lease of a task whose node cannot stop it. */
    void beforeRemoval() {
        read();
        last = Optional.empty();
        life.freezes.allow(life.model.off);
    }

    /** Waits until no failover is under way, and returns the same as {@link #read}. */
    int awaitOutcome() {
        life.await(() -> assertThat(life.cluster
                        .type(life.model.manager(), "muster volume status")
                        .lines())
                .filteredOn(line -> line.contains("failover of "))
                .allSatisfy(line -> assertThat(line).containsPattern(" (done|failed)")));
        return read();
    }

    void settle() {
        read();
        if (life.model.off == Model.NO_HOST) {
            life.await(life.freezes::settle);
            lost.clear();
        }
    }

    int count() {
        return announced.size();
    }
}
