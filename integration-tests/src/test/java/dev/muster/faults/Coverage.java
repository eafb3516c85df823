package dev.muster.faults;

import dev.muster.cluster.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cases that rounds must cover together for their verdicts to prove anything: every fault, writes through every
 * manager, and a snapshot on each manager. Create it before the first round. Not thread-safe.
 */
final class Coverage {
    private static final long MIN_WRITES = 200;

    /** A manager may be away for most of the round. */
    private static final long MIN_WRITES_OF_A_MANAGER = 10;

    private static final Duration COMMAND = Duration.ofSeconds(30);

    private final Path dir;
    private final List<Long> before;

    /**
     * @param dir the cluster's directory
     * @param managers how many there are; its first hosts
     */
    Coverage(Path dir, int managers) {
        this.dir = dir;
        this.before = IntStream.rangeClosed(1, managers)
                .mapToObj(this::newestSnapshot)
                .toList();
    }

    /** The required cases that none of the rounds covered; empty if they covered all. */
    List<String> missing(List<FaultRound.Outcome> rounds) {
        List<String> missing = new ArrayList<>();
        long total = rounds.stream().mapToLong(FaultRound.Outcome::written).sum();
        if (total < MIN_WRITES) {
            missing.add("only " + total + " writes were acknowledged");
        }
        Arrays.stream(Fault.values())
                .filter(fault ->
                        rounds.stream().noneMatch(round -> round.faults().containsKey(fault)))
                .forEach(fault -> missing.add(fault + " did not come"));
        for (int manager = 1; manager <= before.size(); manager++) {
            long written = writtenThrough(manager, rounds);
            if (written < MIN_WRITES_OF_A_MANAGER) {
                missing.add("only " + written + " writes were acknowledged by manager " + manager);
            }
            if (newestSnapshot(manager) <= before.get(manager - 1)) {
                missing.add("manager " + manager + " has no new snapshot");
            }
        }
        return missing;
    }

    private static long writtenThrough(int manager, List<FaultRound.Outcome> rounds) {
        return rounds.stream()
                .mapToLong(round -> round.writtenThrough().getOrDefault(manager, 0L))
                .sum();
    }

    /** The last entry of the log that a manager's newest snapshot has; 0 if there is no snapshot. */
    private long newestSnapshot(int manager) {
        // Snapshots and segments of the log come and go while it looks.
        var files = Run.command(
                COMMAND,
                List.of(
                        "find",
                        dir.resolve("node-" + manager).resolve("manager").toString(),
                        "-ignore_readdir_race",
                        "-regex",
                        ".*/snapshot\\.[0-9]+_[0-9]+"));
        return files.lines().stream()
                .mapToLong(file -> Long.parseLong(file.substring(file.lastIndexOf('_') + 1)))
                .max()
                .orElse(0);
    }
}
