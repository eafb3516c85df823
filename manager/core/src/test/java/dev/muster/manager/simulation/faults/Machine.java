package dev.muster.manager.simulation.faults;

import dev.muster.api.LeaseGrant;
import dev.muster.api.LeaseReport;
import dev.muster.api.PeerReport;
import dev.muster.api.Task;
import dev.muster.api.Witness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A host with a kernel and a daemon. The daemon is an agent, and may also be a manager. The kernel is a {@link Host} of
 * its own, so that probes are answered without the daemon, and can be cut apart from the daemon's connections.
 */
final class Machine {
    private static final Duration PASS = Duration.ofMillis(400);

    private final SimulatedCluster cluster;
    private final WorkerProcess worker;
    private final Optional<SimulatedManager> manager;
    private final Host kernel;
    private final Map<String, Machine> byAddress;
    private final Plant plant;
    private final LossRule loss;
    private final SimulatedWitness witness = new SimulatedWitness();
    private final Map<String, SimulatedGuard> guards = new TreeMap<>();
    private final SimulatedVolumes volumes;
    private Duration lag = Duration.ZERO;

    /** @param byAddress all machines; this one adds itself */
    Machine(
            SimulatedCluster cluster,
            WorkerProcess worker,
            Map<String, Machine> byAddress,
            LossRule loss,
            Plant plant) {
        this.cluster = cluster;
        this.worker = worker;
        this.manager = cluster.managers().stream()
                .filter(one -> one.host().name().equals(worker.nodeId()))
                .findFirst();
        this.kernel = cluster.host("kernel of " + worker.nodeId());
        this.byAddress = byAddress;
        this.plant = plant;
        this.loss = loss;
        this.volumes = new SimulatedVolumes(worker, cluster.containers, loss, this::sender);
        byAddress.put(AgentStream.address(name()), this);
        worker.agent().behaviours().starting(this::mayStart);
        worker.host().every(PASS, this::pass);
    }

    String name() {
        return worker.nodeId();
    }

    /** The network takes the agent and the manager for one host, because they have the same name. */
    Host daemon() {
        return worker.host();
    }

    Host kernel() {
        return kernel;
    }

    /** Whether it is a member of the log, whatever role its node has. */
    boolean votes() {
        return manager.isPresent();
    }

    void killDaemon() {
        worker.kill();
        manager.ifPresent(SimulatedManager::kill);
        processes().forEach(cluster.network::died);
        witness.daemonDied();
    }

    void powerOff() {
        killDaemon();
        worker.powerOff();
        kernel.kill();
        witness.powerOff();
        guards.clear();
    }

    /** Starts what does not run. */
    void start() {
        kernel.start();
        if (!daemon().up()) {
            worker.start();
            manager.ifPresent(SimulatedManager::start);
            pass();
            daemon().every(PASS, this::pass);
        }
    }

    /** The parts of its daemon. */
    List<Host> processes() {
        return Stream.concat(Stream.of(daemon()), manager.map(SimulatedManager::host).stream())
                .toList();
    }

    void setClock(Duration error) {
        processes().forEach(host -> host.setClock(error));
        loss.clockWasSet();
    }

    void stallGuards(Duration duration) {
        guards.values().forEach(guard -> guard.stall(duration));
    }

    /** Its probes and their answers each take up to this much longer. */
    void lag(Duration most) {
        lag = most;
    }

    private boolean mayStart(Task task) {
        var guard = guards.get(task.getId());
        return !task.hasLease() || (guard != null && guard.permits());
    }

    private void pass() {
        var grants = new ArrayList<LeaseGrant>();
        var peers = PeerReport.newBuilder();
        for (var item : worker.assigned().values()) {
            if (item.hasLease()) {
                grants.add(item.getLease());
            } else if (item.getPeer().getDown() && item.getPeer().getNetworkId().equals("ingress")) {
                var id = item.getPeer().getNodeId();
                var _ = reaches(byAddress.get(AgentStream.address(id)), Machine::kernel)
                        ? peers.addAnswering(id)
                        : peers.addSilent(id);
            }
        }
        var leases = LeaseReport.newBuilder().putAllRevoked(witness.apply(grants, kernel.nanoTime()));
        orderGuards();
        guards.forEach((id, guard) -> guard.report().ifPresent(report -> leases.putGuards(id, report)));
        var description = worker.description().toBuilder().setLeases(leases);
        description.getNetworkBuilder().setPeers(peers);
        worker.describe(description.build());
        volumes.pass();
    }

    private boolean reaches(Machine other, Function<Machine, Host> part) {
        var here = part.apply(this);
        var there = part.apply(other);
        return there.up() && !cluster.network.blocks(here, there) && !cluster.network.blocks(there, here);
    }

    private Optional<SimulatedVolumes> sender(String nodeId) {
        return Optional.ofNullable(byAddress.get(AgentStream.address(nodeId)))
                .filter(other -> reaches(other, Machine::daemon))
                .map(other -> other.volumes);
    }

    /** A guard stays until its task has ended, or has lost its lease. */
    private void orderGuards() {
        var open = new HashSet<String>();
        for (var task : worker.agent().open()) {
            if (task.hasLease()) {
                open.add(task.getId());
            }
            if (task.getLease().getListsCount() > 0) {
                var list = task.getLease().getListsList().getLast();
                guards.computeIfAbsent(
                                task.getId(),
                                id -> new SimulatedGuard(
                                        list, kernel, this::probe, frozen -> freeze(id, frozen), plant))
                        .order(list);
            }
        }
        for (var id : List.copyOf(guards.keySet())) {
            if (!open.contains(id)) {
                guards.remove(id).end();
                freeze(id, false);
            }
        }
    }

    private void freeze(String taskId, boolean frozen) {
        if (cluster.containers.runs(taskId) && cluster.containers.writes(taskId) == frozen) {
            cluster.events.add(name() + (frozen ? " freezes " : " thaws ") + taskId);
            cluster.history.coverage().count(frozen ? Coverage.Seen.FREEZE : Coverage.Seen.THAW);
            cluster.containers.freeze(taskId, frozen);
        }
    }

    private void probe(Witness asked, Runnable answer) {
        var other = byAddress.get(asked.getHostAddress());
        if (other != null) {
            send(this, other, () -> {
                if (other.witness.answers(asked.getAddress(), AgentStream.address(name()))
                        && (other.daemon().up() || !plant.witnessNeedsDaemon())) {
                    send(other, this, answer);
                }
            });
        }
    }

    private void send(Machine from, Machine to, Runnable arrival) {
        cluster.network.send(
                from.kernel, to.kernel, lag.isZero() ? arrival : () -> to.kernel.afterAtMost(lag, arrival));
    }
}
