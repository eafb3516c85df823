package dev.muster.manager.control.migration;

import dev.muster.api.ContainerOrder;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.Names;
import dev.muster.api.SwarmOrder;
import dev.muster.api.TaskStates;
import dev.muster.api.Timestamps;
import dev.muster.api.channel.NodeChannel;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Watches the swarm for services of moved groups that run there again, on the leader. Any thread. */
public record SwarmWatch(Transactions transactions, NodeChannel nodes) {
    /** The services that would be second writers of their data. */
    public static List<MigratedService> writers(Migration group) {
        return group.getServicesList().stream()
                .filter(service -> !SwarmGroups.unprotected(group, service).isEmpty())
                .toList();
    }

    /** Kills them, because an orderly stop writes more. */
    public void stopWriters(Migration group) {
        var hosts = new SwarmHosts(nodes, transactions.afterwards(), group.getHostsList());
        var running = running(hosts, writers(group));
        if (running.isEmpty() || moved(transactions.afterwards(), group).isEmpty()) {
            return;
        }
        var paths = running.stream().flatMap(service -> SwarmGroups.unprotected(group, service).stream());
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

    private static String names(List<MigratedService> services) {
        return Words.few(
                services.stream().map(service -> Names.of(service.getSpec())).toList());
    }

    private static Optional<Migration> moved(ClusterState state, Migration group) {
        return Migrations.named(state, group.getId()).filter(now -> now.getStep() == Migration.Step.MOVED);
    }

    private void warn(Migration group, String warning, boolean secondWriter) {
        Predicate<Migration> changes =
                now -> !now.getWarning().equals(warning) && (secondWriter || !now.getSecondWriter());
        if (moved(transactions.afterwards(), group).filter(changes).isPresent()) {
            transactions.commit("Migrate", (state, changeSet) -> {
                moved(state, group)
                        .filter(changes)
                        .ifPresent(now -> changeSet.update(now.toBuilder()
                                .setWarning(warning)
                                .setSecondWriter(secondWriter)
                                .setWarnedAt(Timestamps.of(changeSet.at()))
                                .build()));
                return changeSet;
            });
        }
    }
}
