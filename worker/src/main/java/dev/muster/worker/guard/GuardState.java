package dev.muster.worker.guard;

import dev.muster.api.GuardReport;
import dev.muster.api.TaskLease;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.worker.kernel.KernelFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The line that a guard writes in each round. Its times count from the host's start, as {@link #uptime} does.
 *
 * @param number of the list that it follows
 * @param until the end of the lease
 * @param silent addresses of witnesses
 */
record GuardState(Duration at, long number, Duration until, List<String> silent) {
    static final Duration TICK = Duration.ofMillis(10);

    /** The guard's clock. */
    static Duration uptime() {
        return ticks(KernelFiles.words(KernelFiles.text(Path.of("/proc/uptime")))[0].replace(".", ""));
    }

    private static Duration ticks(String count) {
        return TICK.multipliedBy(KernelFiles.number(count));
    }

    /** The guard writes in place, so only a line that is read twice is whole. */
    static Optional<GuardState> read(Path file) {
        var line = firstLine(file);
        for (var again = firstLine(file); !again.equals(line); again = firstLine(file)) {
            line = again;
        }
        var words = List.of(KernelFiles.words(line));
        return words.size() < 3
                ? Optional.empty()
                : Optional.of(new GuardState(
                        ticks(words.get(0)),
                        KernelFiles.number(words.get(1)),
                        ticks(words.get(2)),
                        words.subList(3, words.size())));
    }

    private static String firstLine(Path file) {
        return KernelFiles.lines(file).stream().findFirst().orElse("");
    }

    boolean expired() {
        return at.compareTo(until) >= 0;
    }

    GuardReport report(TaskLease lease) {
        var nodes = lease.getListsList().stream()
                .flatMap(GuardState::witnesses)
                .filter(witness -> silent.contains(witness.getAddress()))
                .map(Witness::getNodeId);
        return GuardReport.newBuilder()
                .setNumber(number)
                .setExpired(expired())
                .addAllSilent(nodes.distinct().sorted().toList())
                .build();
    }

    /** The standby witness, and then the managers. */
    static Stream<Witness> witnesses(WitnessList list) {
        return list.hasStandby()
                ? Stream.concat(Stream.of(list.getStandby()), list.getManagersList().stream())
                : Stream.empty();
    }
}
