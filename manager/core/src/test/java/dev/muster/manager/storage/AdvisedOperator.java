package dev.muster.manager.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.Volume;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.service.volume.CopyList;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.storage.SimulatedDisk.Place;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text of {@code muster status}, and takes the first way that is open to him. He knows which hosts and disks are lost. */
record AdvisedOperator(StorageCluster cluster, SimulatedDisks disks, List<String> journal) {
    static final String TOLD = "status is never clean while the database waits";
    static final String WAY_OUT = "the advice leads to a running database";

    private static final Pattern WAY = Pattern.compile(
            "(?i)\\b(?<repair>start|mount|repair|remove unused volumes on) (?:[a-z ]*(?:disk|old node)[a-z ]* )?(?<host>(?:node|host)\\d+)"
                    + "|(?<condition>(?:if the (?:host|disk) is lost|unless that is only a clone).*?)?muster (?<command>volume (?!status|cancel)\\w+|node rm)"
                    + "(?<force> --force)?(?: --at (?<at>\\S+))? (?<name>[\\w@]+)(?:(?:['`]? on)? (?<node>(?:node|host)\\d+))?");

    private static final Pattern IN_THE_WAY =
            Pattern.compile("--node (?<node>\\w+) (?<name>\\w+)\\), then run `muster volume rm");

    void follow(String service) {
        var problems =
                Health.NONE.next(cluster.state(), UsageView.NOTHING, cluster.simulation.now()).problems().stream()
                        .filter(one -> one.getName().equals(service)
                                || (one.getTopic() == Topic.VOLUME
                                        && one.getName().startsWith("shop_")
                                        && !one.getText().startsWith("lacks writes")))
                        .toList();
        assertThat(problems).as(TOLD).isNotEmpty();
        for (var problem : problems) {
            var text = problem.getWhy() + " " + problem.getFix();
            journal.add(cluster.simulation.now() + " status: " + problem.getName() + " " + problem.getText() + ". "
                    + text.replace('\n', ' '));
            try {
                if (takeFirst(text, true)) {
                    return;
                }
            } catch (ControlFailure refusal) {
                journal.add("    refused: " + refusal.text());
                var own = IN_THE_WAY.matcher(refusal.text());
                if (own.find()) {
                    saveAndRemove(own.group("name"), own.group("node"));
                } else {
                    takeFirst(text, false);
                }
                return;
            }
        }
    }

    /** What he saves is outside the cluster. */
    private void saveAndRemove(String name, String node) {
        disks.host(Lookup.node(cluster.state(), node).getId())
                .orElseThrow()
                .disk
                .remove(name);
        journal.add("    followed: muster volume rm " + name + " on " + node);
    }

    private boolean takeFirst(String text, boolean commands) {
        // The host of a node that is down or removed may have joined again.
        if (text.matches("(?is).*(join a host with its disk|start \\w+( with the right disk)?) to go on without loss.*")
                && disks.hosts.stream().filter(host -> host.rejoined).anyMatch(SimulatedHost::repair)) {
            journal.add("    followed: join a host with its disk");
            return true;
        }
        overlook(text);
        for (var way = WAY.matcher(text); way.find(); ) {
            if (way.group("repair") != null ? repair(way) : commands && command(way)) {
                journal.add("    followed: " + way.group());
                return true;
            }
        }
        return false;
    }

    /** Notes the data that no advice can rank. */
    private void overlook(String advice) {
        for (var host : disks.hosts) {
            for (var disk : List.of(host.disk, Objects.requireNonNullElse(host.unmounted, host.disk))) {
                disk.copies.forEach((place, copy) -> {
                    // He compares nothing, and chooses blindly.
                    if (advice.contains("compare its files") || isUnknown(host, disk, place, copy)) {
                        disks.compared.add(copy);
                        disks.unordered.add(copy);
                    }
                });
            }
        }
    }

    /** The record does not name the host, which does not report the copy; or it is other data that was never copied. */
    private boolean isUnknown(SimulatedHost host, SimulatedDisk disk, Place place, SimulatedDisk.Copy copy) {
        var volume = cluster.state().volumes().getOrDefault(place.volume(), Volume.getDefaultInstance());
        boolean named = host.node.equals(volume.getHome())
                || CopyList.recorded(cluster.state(), volume).stream()
                        .anyMatch(one -> one.getNodeId().equals(host.node));
        boolean reported = disk.equals(host.disk) && !(host.cut && copy.generation() == 0);
        return (!named && !reported)
                || (copy.generation() == 0
                        && !copy.id().equals(volume.getVersion().getId()));
    }

    /** Whether a host of that name could be started, or its disk mounted, repaired or tidied. */
    private boolean repair(Matcher way) {
        boolean done = false;
        for (var host : disks.hosts) {
            done |= NodeName.of(cluster.state(), host.node).equals(way.group("host"))
                    && (way.group("repair").endsWith("volumes on") ? tidy(host) : host.repair());
        }
        return done;
    }

    private static boolean tidy(SimulatedHost host) {
        boolean needed = host.cut;
        host.cut = false;
        host.report();
        return needed;
    }

    private boolean command(Matcher way) {
        var name = way.group("name");
        var home = cluster.state()
                .volumes()
                .getOrDefault(name, Volume.getDefaultInstance())
                .getHome();
        if (way.group("condition") != null
                && disks.host(home).filter(SimulatedHost::needsRepair).isPresent()) {
            return false;
        }
        if (way.group("command").equals("node rm")) {
            cluster.simulation.removeNode(Lookup.node(cluster.state(), name).getId());
            return true;
        }
        boolean force = way.group("force") != null;
        var node = Objects.requireNonNullElse(way.group("node"), "");
        var calls = cluster.calls;
        disks.advised(() -> switch (way.group("command")) {
            case "volume promote" ->
                calls.promote(PromoteVolumeRequest.newBuilder()
                        .setName(name)
                        .setForce(force)
                        .build());
            case "volume restore" ->
                calls.restore(RestoreVolumeRequest.newBuilder().setName(name).build());
            case "volume adopt" ->
                calls.adopt(AdoptVolumeRequest.newBuilder()
                        .setName(name)
                        .setNode(node)
                        .setForce(force)
                        .build());
            case "volume forget" ->
                calls.forget(ForgetVolumeRequest.newBuilder().setName(name).build());
            case "volume move" -> cluster.move(name, node);
            default -> throw new AssertionError("unknown advice: " + way.group());
        });
        return true;
    }
}
