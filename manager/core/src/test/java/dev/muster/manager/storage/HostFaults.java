package dev.muster.manager.storage;

import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.NodeState;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.random.RandomGenerator;

/** What happens to hosts and their disks without any command of Muster. */
final class HostFaults {
    private static final int MAX_HOSTS = 5;

    enum Fault {
        OLD_HOME_DISK,
        OLD_STANDBY_DISK,
        MISSING_DISK,
        READ_ONLY_DISK,
        /** A new node with a copy of the disk. */
        CLONE,
        /** The same host and disk become a new node. */
        REJOIN,
        /** A host is gone for good, and an empty one joins. */
        LOST_HOST,
        /** A clone that keeps the host name. */
        EQUAL_NAME,
        LATE_REPORTS,
        CUT_REPORTS,
        /** The stack and its volumes are removed and deployed again, once or twice. */
        DELETION,
        OLD_MANAGERS,
        OLD_MANAGERS_AND_DISK
    }

    private final StorageCluster cluster;
    private final Simulation simulation;
    private final SimulatedDisks disks;
    private final RandomGenerator random;
    private ClusterState saved;
    private int nodes;

    HostFaults(StorageCluster cluster, SimulatedDisks disks, RandomGenerator random) {
        this.cluster = cluster;
        this.simulation = cluster.simulation;
        this.disks = disks;
        this.random = random;
        this.saved = simulation.state();
        this.nodes = disks.hosts.size();
    }

    /** Saves the managers' state and all disks. */
    void snapshot() {
        saved = simulation.state();
        disks.hosts.stream()
                .filter(host -> host.unmounted == null)
                .forEach(host -> host.snapshot = host.disk.snapshot());
    }

    /** Most faults hit the home. */
    SimulatedHost victim(Fault fault, SimulatedHost any) {
        var volume = disks.record();
        return disks.host(
                        switch (fault) {
                            case OLD_STANDBY_DISK -> volume.getStandby().getNodeId();
                            case OLD_HOME_DISK, OLD_MANAGERS_AND_DISK, DELETION -> volume.getHome();
                            default -> random.nextInt(3) == 0 ? any.node : volume.getHome();
                        })
                .orElse(any);
    }

    void oldDisk(SimulatedHost host) {
        host.unmounted = null;
        host.snapshot.copies.values().forEach(disks::revived);
        host.boot(host.snapshot.snapshot());
    }

    void toggleMount(SimulatedHost host) {
        if (host.unmounted != null) {
            host.repair();
        } else {
            host.unmounted = host.disk;
            host.boot(new SimulatedDisk());
        }
    }

    /** One disk at a time, so that there is a place to go. */
    void readOnly(SimulatedHost host) {
        disks.hosts.stream().filter(other -> other.disk.readOnly).forEach(other -> other.boot(other.disk));
        host.disk.readOnly = true;
        if (host.isUp() && random.nextBoolean()) {
            host.agent().powerOff();
            host.connect();
        }
    }

    void copy(SimulatedHost host, boolean sameName) {
        if (disks.hosts.size() < MAX_HOSTS) {
            var disk = host.disk.snapshot();
            disk.copies.replaceAll((_, copy) -> copy.at(copy.generation()));
            disks.unordered.addAll(disk.copies.values());
            add(disk, sameName ? NodeName.of(simulation.state(), host.node) : "");
        }
    }

    void lose(SimulatedHost host) {
        disks.hosts.remove(host);
        add(new SimulatedDisk(), leave(host));
    }

    /** The numbered replica that had its data there may then start empty. */
    void loseAndForgetMember(SimulatedHost host) {
        lose(host);
        VolumeRecords.on(simulation.state(), SimulatedDisks.MEMBERS, host.node).ifPresent(volume -> {
            cluster.calls.forget(
                    ForgetVolumeRequest.newBuilder().setName(volume.getId()).build());
            disks.recordedMembers.clear();
        });
    }

    void rejoin(SimulatedHost host) {
        host.node = join(leave(host));
        host.heard = false;
        host.rejoined = true;
        host.boot(host.disk);
    }

    /** Returns the host name for the next node, or nothing for a new name. */
    private String leave(SimulatedHost host) {
        var name = NodeName.of(simulation.state(), host.node);
        host.disconnect();
        if (random.nextInt(3) == 0) {
            simulation.removeNode(host.node);
        }
        return random.nextBoolean() ? name : "";
    }

    private void add(SimulatedDisk disk, String hostname) {
        var host = new SimulatedHost(cluster, disks, join(hostname), disk);
        disks.hosts.add(host);
        host.connect();
    }

    private String join(String hostname) {
        var node = Specs.node("node" + ++nodes);
        node.getSpecBuilder().clearAnnotations();
        node.getDescriptionBuilder().setHostname(hostname.isEmpty() ? "host" + nodes : hostname);
        simulation.put(node.build());
        return node.getId();
    }

    /** The nodes return one by one. Those that the saved state does not know must join again. */
    void restoreManagers(Runnable pause) {
        var returning = new ArrayList<>(disks.hosts.stream()
                .filter(host -> host.isUp() || saved.node(host.node).isEmpty())
                .toList());
        Collections.shuffle(returning, random);
        // The other hosts are switched off: nothing else stops a replaced task on a node that is cut off.
        disks.hosts.stream()
                .filter(host -> !host.isUp())
                .forEach(host -> host.agent().powerOff());
        simulation.restore(saved);
        disks.managersRestored();
        for (var node : saved.nodes().values()) {
            if (node.getStatus().getState() == NodeState.NODE_READY) {
                simulation.nodeState(node.getId(), NodeState.NODE_UNKNOWN);
            }
        }
        for (var host : returning) {
            if (saved.node(host.node).isEmpty()) {
                host.node = join("");
                host.rejoined = true;
                host.agent().powerOff();
            }
            host.connect();
            pause.run();
        }
        for (var node : simulation.state().nodes().values()) {
            if (node.getStatus().getState() == NodeState.NODE_UNKNOWN) {
                simulation.nodeState(node.getId(), NodeState.NODE_DOWN);
            }
        }
    }
}
