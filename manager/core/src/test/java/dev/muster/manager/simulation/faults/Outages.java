package dev.muster.manager.simulation.faults;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/** The faults that can hit a {@link Machine}. Each returns what ends it. */
final class Outages {
    private final SimulatedCluster cluster;
    private final List<Machine> machines;

    /** What a cut blocks. */
    enum Traffic {
        /** The connections of daemons. */
        CONTROL,
        /** The VXLAN port. */
        PROBES,
        /** Both. */
        ALL
    }

    Outages(SimulatedCluster cluster, List<Machine> machines) {
        this.cluster = cluster;
        this.machines = machines;
    }

    Runnable killDaemon(Machine machine) {
        machine.killDaemon();
        return noted("the daemon of " + machine.name() + " is dead", () -> {
            if (machine.kernel().up()) {
                machine.start();
            }
        });
    }

    Runnable suspendDaemon(Machine machine) {
        machine.processes().stream().filter(Host::awake).forEach(Host::suspend);
        return noted(
                "the daemon of " + machine.name() + " is suspended",
                () -> machine.processes().forEach(Host::resume));
    }

    Runnable powerOff(Machine machine) {
        machine.powerOff();
        return noted(machine.name() + " has no power", machine::start);
    }

    /** The host is back at once, and its daemon is not. */
    Runnable reboot(Machine machine) {
        machine.powerOff();
        machine.kernel().start();
        return noted(machine.name() + " has rebooted without its daemon", machine::start);
    }

    Runnable lag(Machine machine, Duration most) {
        machine.lag(most);
        return noted(
                "the probes of " + machine.name() + " lag by " + most.toMillis() + " ms",
                () -> machine.lag(Duration.ZERO));
    }

    Runnable setClock(Machine machine, Duration error) {
        machine.setClock(error);
        return noted(
                "the clock of " + machine.name() + " is " + error.toSeconds() + " s off",
                () -> machine.setClock(Duration.ZERO));
    }

    Runnable weather(Network.Weather weather) {
        cluster.network.weather(weather);
        return noted(
                "the network loses " + Math.round(weather.loss() * 100) + "%",
                () -> cluster.network.weather(Network.Weather.FAIR));
    }

    /** From all other machines, in both directions. */
    Runnable isolate(List<Machine> group, Traffic traffic) {
        var others = others(group);
        return all(List.of(cut(group, others, traffic), cut(others, group, traffic)));
    }

    /** In one direction. */
    Runnable cut(List<Machine> from, List<Machine> to, Traffic traffic) {
        each(from, to, traffic, cluster.network::block);
        return noted(
                traffic + " is cut from " + names(from) + " to " + names(to),
                () -> each(from, to, traffic, cluster.network::unblock));
    }

    List<Machine> others(List<Machine> group) {
        return machines.stream().filter(machine -> !group.contains(machine)).toList();
    }

    static Runnable all(List<Runnable> ends) {
        return () -> ends.forEach(Runnable::run);
    }

    private static void each(List<Machine> from, List<Machine> to, Traffic traffic, BiConsumer<Host, Host> action) {
        for (var one : from) {
            for (var other : to) {
                if (one != other && traffic != Traffic.PROBES) {
                    action.accept(one.daemon(), other.daemon());
                }
                if (one != other && traffic != Traffic.CONTROL) {
                    action.accept(one.kernel(), other.kernel());
                }
            }
        }
    }

    private static List<String> names(List<Machine> group) {
        return group.stream().map(Machine::name).toList();
    }

    private Runnable noted(String fault, Runnable end) {
        cluster.events.add(fault);
        return () -> {
            cluster.events.add("over: " + fault);
            end.run();
        };
    }
}
