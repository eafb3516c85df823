package dev.muster.cli.migrate;

import dev.muster.api.Durations;
import dev.muster.api.ListMigrationsRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Migration.Step;
import dev.muster.api.Names;
import dev.muster.api.Timestamps;
import dev.muster.api.call.MigrationCalls;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.progress.Watch;
import dev.muster.host.DurationText;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in words where a group is, and watches groups until they have arrived. */
final class Steps {
    private Steps() {}

    static String words(Step step) {
        return switch (step) {
            case QUEUED -> "waiting for its turn";
            case COPYING -> "copying services and secrets";
            case PREPARING -> "preparing images and volumes";
            case STOPPING_SWARM -> "stopping in the swarm";
            case MOVING_VOLUMES -> "moving volumes";
            case STARTING -> "starting in Muster";
            case DRAINING_SWARM -> "finishing requests in the swarm";
            case MOVED -> "moved to Muster";
            case PREPARING_RETURN -> "preparing to go back";
            case STOPPING -> "stopping in Muster";
            case RETURNING_VOLUMES -> "moving volumes back";
            case STARTING_SWARM -> "starting in the swarm";
            case DRAINING -> "finishing requests in Muster";
            case RETURNED -> "in the swarm";
            case UNRECOGNIZED -> "unknown";
        };
    }

    /** What the group waits for, and what is wrong with it. */
    static Stream<String> details(Migration group) {
        return Stream.of(
                        Map.entry(" is waiting: ", group.getWaiting()),
                        Map.entry(" has failed: ", group.getFailure()),
                        Map.entry(" has a warning: ", group.getWarning()),
                        Map.entry(" is not watched for a second writer: ", group.getUnwatched()))
                .filter(detail -> !detail.getValue().isEmpty())
                .map(detail -> indented(group.getId() + detail.getKey() + detail.getValue()));
    }

    static List<Migration> list(Invocation invocation) {
        return invocation
                .call(MigrationCalls.list(), ListMigrationsRequest.getDefaultInstance())
                .getMigrationsList();
    }

    /**
     * Prints the steps of the groups until none is on its way, and fails unless all have reached the goal.
     *
     * @return false if the user does not want to wait
     */
    static boolean follow(Invocation invocation, List<String> names, Step goal) {
        if (invocation.is("detach")) {
            invocation.print("The move continues in the background. Use `muster migrate status` to check progress.");
            return false;
        }
        Set<String> printed = new HashSet<>();
        Map<String, Migration> groups = new TreeMap<>();
        Watch.until(invocation, "muster migrate status", () -> {
            var all = list(invocation);
            for (String name : names) {
                Migration group = all.stream()
                        .filter(one -> one.getId().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new CommandFailure(ShownText.line(name)
                                + ": somebody has ended the migration with `muster migrate finish`"));
                groups.put(name, group);
                requireProgress(group, invocation);
                String step = name + ": " + words(group.getStep());
                for (String line : List.of(
                        step, group.getWaiting().isEmpty() ? step : step + ", waiting: " + group.getWaiting())) {
                    if (printed.add(line)) {
                        MigrateCommands.print(invocation, List.of(line));
                    }
                }
            }
            return groups.values().stream().allMatch(Steps::hasArrived);
        });
        groups.values().stream()
                .filter(group -> group.getStep() == Step.RETURNED)
                .flatMap(group -> group.getServicesList().stream())
                .forEach(service -> warnOfKeptVolumes(invocation, service));
        CommandFailure.throwIfAny(groups.values().stream()
                .filter(group -> group.getStep() != goal || !group.getFailure().isEmpty())
                .map(Steps::failure)
                .toList());
        return true;
    }

    private static void warnOfKeptVolumes(Invocation invocation, MigratedService service) {
        service.getKeptVolumesMap()
                .forEach((target, volume) -> invocation.warn(ShownText.line(
                        "WARNING: " + Names.of(service.getSpec()) + " has its data in the volume " + volume
                                + ". `docker stack deploy` starts it empty, unless its file has "
                                + SwarmMarks.stackFileLines(volume, target))));
    }

    /** The cluster never gives up on data that has to return, but the command does. */
    private static void requireProgress(Migration group, Invocation invocation) {
        var limit = Durations.positive(group.getTimeout(), Duration.ofMinutes(5));
        if ((group.getStep() == Step.STOPPING || group.getStep() == Step.RETURNING_VOLUMES)
                && !group.getWaiting().isEmpty()
                && invocation.now().isAfter(Timestamps.instant(group.getSince()).plus(limit))) {
            throw new CommandFailure(indented(group.getId() + " has waited for " + DurationText.exact(limit) + ": "
                    + group.getWaiting() + ". The cluster keeps trying, and `muster status` says what you can do"));
        }
    }

    private static boolean hasArrived(Migration group) {
        return group.getStep() == Step.RETURNED
                || (group.getStep() == Step.MOVED
                        && !(group.getBackRequested() && group.getFailure().isEmpty()));
    }

    /** A failure may end with lines of a task's log, which are indented. */
    private static String failure(Migration group) {
        String reason = group.getFailure().isEmpty() ? "another command has moved it there" : group.getFailure();
        return indented(
                group.getId() + (group.getStep() == Step.MOVED ? " is in Muster: " : " is in the swarm: ") + reason);
    }

    private static String indented(String text) {
        return text.lines().map(ShownText::line).collect(Collectors.joining("\n  "));
    }
}
