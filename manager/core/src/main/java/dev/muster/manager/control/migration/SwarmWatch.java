package dev.muster.manager.control.migration;

import com.google.protobuf.Timestamp;
import dev.muster.api.ContainerOrder;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.MigratedVolume;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.SwarmOrder;
import dev.muster.api.Timestamps;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.service.SwarmMounts;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Watches the swarm for services of moved groups that run there again, on the leader. Any thread. */
public record SwarmWatch(Transactions transactions, NodeChannel nodes) {
    /** The services that would be second writers of their data. */
    public static List<MigratedService> writers(Migration group) {
        return group.getServicesList().stream()
                .filter(service -> !SwarmMounts.unprotected(group, service).isEmpty())
                .toList();
    }

    /** What is still to be watched once these groups are finished; empty if that does not change. */
    static Optional<Migration> continued(ClusterState state, List<Migration> groups) {
        var earlier = Migrations.named(state, Migrations.FINISHED);
        var all = Stream.concat(
                        earlier.stream(),
                        groups.stream().filter(one -> !writers(one).isEmpty()))
                .toList();
        if (all.size() == earlier.stream().count()) {
            return Optional.empty();
        }
        var services = new TreeMap<String, MigratedService>();
        var volumes = new TreeMap<String, MigratedVolume>();
        var hosts = new TreeMap<String, MigrationHost>();
        for (var group : all) {
            writers(group).forEach(one -> services.put(Names.of(one.getSpec()), one));
            group.getVolumesList().forEach(one -> volumes.put(one.getName(), one));
            group.getHostsList().forEach(one -> hosts.put(one.getNodeId(), one));
        }
        return Optional.of(earlier.orElse(Migration.getDefaultInstance()).toBuilder()
                .setId(Migrations.FINISHED)
                .setStep(Migration.Step.MOVED)
                .clearServices()
                .addAllServices(services.values())
                .clearVolumes()
                .addAllVolumes(volumes.values())
                .clearHosts()
                .addAllHosts(hosts.values())
                .build());
    }

    /** Kills them, because an orderly stop writes more. */
    public void stopWriters(Migration group) {
        var hosts = new SwarmHosts(nodes, transactions.afterwards(), group.getHostsList());
        var watched = writers(group).stream()
                .filter(service -> !movesAgain(hosts.state(), group, service))
                .filter(service -> isInUse(hosts.state(), SwarmMounts.unprotected(group, service)))
                .toList();
        List<MigratedService> running;
        try {
            running = running(hosts, watched);
        } catch (RpcFailure e) {
            setUnwatched(group, e.text());
            return;
        }
        setUnwatched(group, "");
        if (running.isEmpty() || moved(transactions.afterwards(), group).isEmpty()) {
            return;
        }
        var paths = running.stream().flatMap(service -> SwarmMounts.unprotected(group, service).stream());
        var text = "the swarm has started " + names(running) + " again, on the data in "
                + Words.few(paths.distinct().toList()) + ", which Muster's tasks use";
        try {
            kill(hosts, running);
            hosts.order(SwarmOrder.newBuilder().setForm(SwarmOrder.Form.STOPPED).setByName(true), running);
            kill(hosts, running);
            warn(group, text + ". Muster has stopped it there", true);
        } catch (RpcFailure e) {
            warn(group, text + ". Muster could not stop it there: " + e.text(), true);
        }
    }

    /** A later migration of the same name watches it itself. */
    private static boolean movesAgain(ClusterState state, Migration group, MigratedService service) {
        return group.getId().equals(Migrations.FINISHED)
                && Migrations.open(state).stream()
                        .flatMap(other -> other.getServicesList().stream())
                        .anyMatch(other -> Names.of(other.getSpec()).equals(Names.of(service.getSpec())));
    }

    /** Who has stopped a service here may start it in the swarm by hand. */
    private static boolean isInUse(ClusterState state, List<String> sources) {
        return state.services().values().stream()
                .filter(service ->
                        state.tasksByService(service.getId()).stream().anyMatch(TaskStates::holds))
                .flatMap(service -> service.getSpec().getTask().getContainer().getMountsList().stream())
                .anyMatch(mount -> sources.contains(mount.getSource()));
    }

    /** Forgets the finished groups when each host of the swarm says that it has left. */
    public void endWithSwarm(Migration finished) {
        var hosts = new SwarmHosts(nodes, transactions.afterwards(), finished.getHostsList());
        if (!hosts.each(host -> hasLeft(hosts, host)).containsValue(false)) {
            transactions.commit("Migrate", (state, changes) -> {
                moved(state, finished).filter(now -> !now.getSecondWriter()).ifPresent(changes::delete);
                return changes;
            });
        }
    }

    private static boolean hasLeft(SwarmHosts hosts, MigrationHost host) {
        try {
            var docker =
                    hosts.ask(host, NodeCall.INSPECT_DOCKER, DockerHostRequest.getDefaultInstance(), SwarmHosts.QUICK);
            return docker.getNodeId().isEmpty() && docker.getProblem().isEmpty();
        } catch (RpcFailure e) {
            // Nodes give this refusal no code of its own.
            return e.text().contains(SwarmMarks.OWN_SOCKET);
        }
    }

    private static void kill(SwarmHosts hosts, List<MigratedService> services) {
        try {
            hosts.only(hosts::isReady).order(ContainerOrder.Action.KILL, services);
        } catch (RpcFailure _) {
            // The swarm stops what a host could not kill.
        }
    }

    /** The others harm no data, and a user may have started them on purpose. */
    public void reportOthers(Migration group) {
        var others = new ArrayList<>(group.getServicesList());
        others.removeAll(writers(group));
        var running = running(new SwarmHosts(nodes, transactions.afterwards(), group.getHostsList()), others);
        warn(
                group,
                running.isEmpty() ? "" : "the swarm runs " + names(running) + " again, in addition to Muster",
                false);
    }

    private static List<MigratedService> running(SwarmHosts hosts, List<MigratedService> services) {
        return hosts.order(SwarmOrder.newBuilder().setByName(true), services).entrySet().stream()
                .filter(report -> report.getValue().getTasksList().stream()
                        .anyMatch(task ->
                                TaskStates.active(task) && !task.getNodeId().isEmpty()))
                .map(Map.Entry::getKey)
                .toList();
    }

    static String names(List<MigratedService> services) {
        return Words.few(
                services.stream().map(service -> Names.of(service.getSpec())).toList());
    }

    private static Optional<Migration> moved(ClusterState state, Migration group) {
        return Migrations.named(state, group.getId()).filter(now -> now.getStep() == Migration.Step.MOVED);
    }

    private void warn(Migration group, String warning, boolean secondWriter) {
        change(
                group,
                now -> !now.getWarning().equals(warning) && (secondWriter || !now.getSecondWriter()),
                (now, at) ->
                        now.setWarning(warning).setSecondWriter(secondWriter).setWarnedAt(at));
    }

    private void setUnwatched(Migration group, String cause) {
        change(
                group,
                now -> !now.getUnwatched().equals(cause),
                (now, at) -> now.setUnwatchedSince(now.getUnwatched().isEmpty() ? at : now.getUnwatchedSince())
                        .setUnwatched(cause));
    }

    private void change(Migration group, Predicate<Migration> isDue, BiConsumer<Migration.Builder, Timestamp> change) {
        if (moved(transactions.afterwards(), group).filter(isDue).isPresent()) {
            transactions.commit("Migrate", (state, changes) -> {
                moved(state, group).filter(isDue).map(Migration::toBuilder).ifPresent(next -> {
                    change.accept(next, Timestamps.of(changes.at()));
                    changes.update(next.build());
                });
                return changes;
            });
        }
    }
}
