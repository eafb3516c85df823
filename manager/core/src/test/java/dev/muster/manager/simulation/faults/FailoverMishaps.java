package dev.muster.manager.simulation.faults;

import dev.muster.api.Task;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Takes the task's home away again and again, and adds other faults and the user's changes: at random, and at the moments
 * when the managers change the lease. Chance alone would hardly ever hit those.
 */
final class FailoverMishaps {
    private final SimulatedCluster cluster;
    private final List<Machine> machines;
    private final Outages outages;
    private final FailoverOperator operator;
    private final SplittableRandom random;
    /** What ends the present faults. */
    private final Set<Runnable> open = new LinkedHashSet<>();

    private Runnable homeReturns = () -> {};
    private long turn;
    private boolean active;

    FailoverMishaps(
            SimulatedCluster cluster,
            List<Machine> machines,
            FailoverOperator operator,
            LeaseTrace trace,
            SplittableRandom random) {
        this.cluster = cluster;
        this.machines = machines;
        this.outages = new Outages(cluster, machines);
        this.operator = operator;
        this.random = random;
        trace.listen(moment -> later(Duration.ZERO, () -> aim(moment)));
    }

    /**
     * Begins faults that must freeze nothing.
     *
     * @param kind 0 for the managers' hosts, 1 for daemons, and any other for one host
     */
    void beginHarmless(int kind) {
        var home = home();
        var others = outages.others(List.of(home));
        var managers = others.stream().filter(Machine::votes).toList();
        if (kind == 0 && !standby().votes()) {
            managers.forEach(manager -> open.add(outages.powerOff(manager)));
            return;
        }
        Runnable fault = kind == 1
                ? () -> machines.forEach(one -> {
                    if (random.nextInt(5) > 0) {
                        open.add(outages.killDaemon(one));
                    }
                })
                : () -> open.add(lose(random.nextBoolean() ? standby() : any(others)));
        // The witnesses may change just before the fault, or during it.
        if (random.nextBoolean()) {
            var changed = any(machines);
            cluster.timeline.after(seconds(0, 8), () -> operator.changeRole(changed.name()));
        }
        cluster.timeline.after(seconds(0, 8), fault);
    }

    private Runnable lose(Machine machine) {
        return switch (random.nextInt(4)) {
            case 0 -> outages.powerOff(machine);
            case 1 -> outages.reboot(machine);
            default -> outages.isolate(List.of(machine), any(List.of(Outages.Traffic.values())));
        };
    }

    void begin() {
        active = true;
        loseHomeIn(seconds(0, 10));
        // With many faults, few failovers get far.
        keepHappening(any(List.of(20, 60, 200)));
    }

    /** Everything works again, and goes on working. */
    void heal() {
        active = false;
        List.copyOf(open).forEach(this::end);
        machines.forEach(machine -> machine.stallGuards(Duration.ZERO));
        cluster.events.add("everything is healed");
    }

    /** Until then, the home is back. */
    private void loseHomeIn(Duration delay) {
        long mine = ++turn;
        end(homeReturns);
        later(delay, () -> {
            if (mine == turn) {
                homeReturns = loseHome();
                open.add(homeReturns);
                later(random.nextInt(4) == 0 ? seconds(5, 60) : seconds(60, 300), () -> {
                    if (mine == turn) {
                        loseHomeIn(seconds(1, 40));
                    }
                });
            }
        });
    }

    private Runnable loseHome() {
        var home = List.of(home());
        var others = outages.others(home);
        return switch (random.nextInt(12)) {
            case 0 -> outages.powerOff(home());
            case 1, 2 -> outages.isolate(home, Outages.Traffic.ALL);
            case 3 -> outages.cut(home, others, Outages.Traffic.ALL);
            case 4 -> outages.cut(others, home, Outages.Traffic.ALL);
            case 5 -> outages.killDaemon(home());
            case 6 -> random.nextBoolean() ? outages.suspendDaemon(home()) : outages.reboot(home());
            case 7 -> outages.isolate(home, random.nextBoolean() ? Outages.Traffic.CONTROL : Outages.Traffic.PROBES);
            case 8 -> outages.isolate(List.of(home(), standby()), Outages.Traffic.ALL);
            case 9 -> Outages.all(List.of(outages.killDaemon(home()), outages.isolate(home, Outages.Traffic.ALL)));
            // Some witnesses still answer.
            default ->
                Outages.all(List.of(
                        outages.isolate(home, Outages.Traffic.CONTROL),
                        outages.cut(home, outages.others(List.of(standby(), any(machines))), Outages.Traffic.PROBES)));
        };
    }

    private void keepHappening(int maxPauseSeconds) {
        later(seconds(0, maxPauseSeconds), () -> {
            if (random.nextBoolean()) {
                fault(random.nextBoolean() ? standby() : any(machines));
            } else {
                wish();
            }
            keepHappening(maxPauseSeconds);
        });
    }

    private void fault(Machine machine) {
        var end = switch (random.nextInt(10)) {
            case 0 -> outages.killDaemon(machine);
            case 1 -> outages.killDaemon(leader());
            case 2 -> outages.suspendDaemon(machine);
            case 3, 4 -> lose(machine);
            case 5 -> outages.cut(List.of(any(machines)), List.of(machine), Outages.Traffic.ALL);
            case 6 -> outages.lag(home(), seconds(0, 6));
            case 7 -> outages.weather(random.nextBoolean() ? Network.Weather.FOUL : Network.Weather.ROUGH);
            case 8 -> outages.setClock(leader(), seconds(-90, 90));
            default -> stall();
        };
        lasts(seconds(1, 60), end);
    }

    private Runnable stall() {
        var home = home();
        cluster.events.add("the guards of " + home.name() + " stall");
        home.stallGuards(seconds(5, 40));
        return () -> {};
    }

    private void wish() {
        switch (random.nextInt(11)) {
            case 0 -> operator.update();
            case 1 -> operator.replace();
            case 2, 3 -> lasts(seconds(0, 30), operator.removeLabel());
            case 4 -> lasts(seconds(0, 30), operator.scaleToZero());
            case 5 -> lasts(seconds(0, 30), operator.stop());
            case 6 -> lasts(seconds(0, 60), operator.drain(home().name()));
            case 7 -> lasts(seconds(0, 60), operator.drain(standby().name()));
            case 8 -> lasts(seconds(0, 30), operator.remove());
            default -> operator.changeRole(any(machines).name());
        }
    }

    private void aim(LeaseTrace.Moment moment) {
        switch (moment) {
            case NEW_WITNESSES -> {
                if (random.nextBoolean()) {
                    loseHomeIn(random.nextBoolean() ? Duration.ZERO : seconds(0, 4));
                }
            }
            case FENCED -> {
                switch (random.nextInt(8)) {
                    case 0, 1 -> stall();
                    case 2, 3 -> lasts(seconds(10, 90), outages.isolate(List.of(standby()), Outages.Traffic.CONTROL));
                    case 4 -> later(seconds(0, 20), () -> loseHomeIn(seconds(5, 20)));
                    case 5 -> later(seconds(0, 25), () -> fault(any(machines)));
                    case 6 -> later(seconds(0, 25), this::wish);
                    default -> {}
                }
            }
            case REVOKED -> {
                if (random.nextInt(6) == 0) {
                    loseHomeIn(seconds(5, 20));
                }
            }
            case LIFTED -> {
                if (random.nextInt(3) == 0) {
                    later(seconds(0, 2), () -> fault(standby()));
                }
            }
        }
    }

    private void lasts(Duration duration, Runnable end) {
        open.add(end);
        later(duration, () -> end(end));
    }

    private void end(Runnable end) {
        if (open.remove(end)) {
            end.run();
        }
    }

    private void later(Duration delay, Runnable action) {
        if (active) {
            cluster.timeline.after(delay, () -> {
                if (active) {
                    action.run();
                }
            });
        }
    }

    Machine home() {
        return named(operator.task().map(Task::getNodeId));
    }

    /** The standby witness that the guard has known for the longest time. */
    Machine standby() {
        return named(operator.task()
                .flatMap(task -> task.getLease().getListsList().stream().findFirst())
                .map(list -> list.getStandby().getNodeId()));
    }

    private Machine leader() {
        return named(cluster.leader().map(leader -> leader.host().name()));
    }

    /** Any machine if there is no such one. */
    private Machine named(Optional<String> name) {
        return machines.stream()
                .filter(machine -> name.equals(Optional.of(machine.name())))
                .findFirst()
                .orElseGet(() -> any(machines));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Duration seconds(int least, int most) {
        return Duration.ofMillis(random.nextLong(least * 1000L, most * 1000L));
    }
}
