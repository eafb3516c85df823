package dev.muster.manager.control.migration;

import dev.muster.api.DockerVolume;
import dev.muster.api.GroupPlan;
import dev.muster.api.MigratedService;
import dev.muster.api.MigrationHost;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Task;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.host.SizeText;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Chooses among the volumes of one name, of which a swarm leaves an old one on each host on which a task once ran. Pure.
 *
 * @param copies by host
 */
record VolumeCopies(
        String name,
        List<User> users,
        Map<MigrationHost, DockerVolume> copies,
        GroupPlan.Builder plan,
        PlanDifferences differences) {
    record User(MigratedService service, Mount mount) {
        boolean writes() {
            return !mount.getReadOnly();
        }

        boolean hasOneTask() {
            return HomeVolumes.hasOneTaskOnNode(service.getSpec()) && !Replicas.isGlobal(service.getSpec());
        }

        List<String> nodes(Predicate<Task> which) {
            return Migrations.nodeIds(service.getTasksList().stream().filter(which));
        }
    }

    /** Those that move. The plan names the others. */
    Map<MigrationHost, DockerVolume> choose() {
        var named = hosts(host -> differences.isAccepted(choice(host)));
        var current = named.isEmpty() ? current() : named;
        var moving = new LinkedHashMap<>(copies);
        moving.entrySet()
                .removeIf(copy ->
                        !current.contains(copy.getKey()) && !copy.getValue().getMounted());
        var stale = hosts(host -> !moving.containsKey(host) && hasFiles(host));
        if (!stale.isEmpty()) {
            plan.addNotes("volume " + name + " also has files on " + Words.join(stale, this::described)
                    + (named.isEmpty() ? ", where no task writes to it" : "") + ". They stay in Docker"
                    + (named.isEmpty() ? ". If those are the newest, add --accept " + choice(stale.getFirst()) : ""));
        }
        for (var user : users) {
            stale.stream()
                    .filter(host ->
                            named.isEmpty() && user.nodes(TaskStates::runs).contains(host.getNodeId()))
                    .forEach(host -> differences.add(
                            Names.of(user.service().getSpec()) + ":"
                                    + user.mount().getTarget(),
                            Names.of(user.service().getSpec()),
                            "on " + host.getHostname() + " it reads a copy of " + name
                                    + " to which nothing writes, and "
                                    + (user.hasOneTask()
                                            ? "would run on the host with the newest data instead"
                                            : "would start there without those files")));
        }
        return moving;
    }

    private List<MigrationHost> current() {
        var writers = users.stream().filter(User::writes).toList();
        var running = writers.stream()
                .filter(user -> !user.nodes(TaskStates::runs).isEmpty())
                .toList();
        List<MigrationHost> current;
        if (!running.isEmpty()) {
            current = hostsOf(running, task -> TaskStates.active(task) && SlotTasks.hasStarted(task));
        } else if (!writers.isEmpty()
                && writers.stream()
                        .noneMatch(user -> user.nodes(SlotTasks::hasStarted).isEmpty())) {
            current = hostsOf(writers, SlotTasks::hasStarted);
        } else {
            var withFiles = hosts(this::hasFiles);
            current = withFiles.isEmpty() ? hostsOf(users, _ -> true) : withFiles;
        }
        var rivals = current.stream().filter(this::hasFiles).toList();
        if (rivals.size() > 1
                && (running.isEmpty() ? writers : running).stream().anyMatch(User::hasOneTask)) {
            plan.addBlockers("volume " + name + " has files on " + Words.join(rivals, this::described)
                    + ", and its tasks do not show which are the newest. Name the one that moves, as in --accept "
                    + choice(rivals.getFirst()) + ", or each if all are in use");
        }
        return current;
    }

    private List<MigrationHost> hostsOf(List<User> some, Predicate<Task> which) {
        return hosts(host -> some.stream().anyMatch(user -> user.nodes(which).contains(host.getNodeId())));
    }

    private List<MigrationHost> hosts(Predicate<MigrationHost> which) {
        return copies.keySet().stream().filter(which).toList();
    }

    private boolean hasFiles(MigrationHost host) {
        return Objects.requireNonNull(copies.get(host)).getHasFiles();
    }

    private String choice(MigrationHost host) {
        return name + "@" + host.getHostname();
    }

    private String described(MigrationHost host) {
        var copy = Objects.requireNonNull(copies.get(host));
        return host.getHostname() + (copy.hasBytes() ? " (" + SizeText.onDisk(copy.getBytes()) + ")" : "");
    }
}
