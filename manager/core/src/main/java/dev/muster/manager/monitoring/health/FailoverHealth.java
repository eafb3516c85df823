package dev.muster.manager.monitoring.health;

import dev.muster.api.Durations;
import dev.muster.api.FailoverStatus;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.Volume;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.StandbyNodes;
import dev.muster.manager.storage.FailoverStep;
import dev.muster.manager.storage.failover.FailoverPlan;
import dev.muster.manager.storage.failover.Failovers;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says whether the failover of one slot would work, or what has become of it now that its node is down. Pure. */
public record FailoverHealth(ClusterState state, FailoverPlan plan, Instant now) {
    /** A new task needs its lease and its first copy, and a new leader the nodes' reports. */
    private static final Duration SETTLING = Duration.ofSeconds(90);

    /** From the loss of a host to the end of its leases. */
    private static final Duration FAILOVER = Duration.ofMinutes(1);

    private static final String FEW_WITNESSES = "witnesses";

    public static List<FailoverHealth> all(ClusterState state, Instant now) {
        return Failovers.all(state, now).stream()
                .map(plan -> new FailoverHealth(state, plan, now))
                .sorted(Comparator.comparing(FailoverHealth::serviceName).thenComparingLong(one -> one.plan.slot()))
                .toList();
    }

    /** Of each service, that of its worst slot. */
    static List<HealthProblem> problems(ClusterState state, Instant now) {
        var worst = new TreeMap<String, HealthProblem>();
        all(state, now).stream()
                .flatMap(one -> one.problem().stream())
                .sorted(Problems.WORST_FIRST.thenComparing(
                        problem -> problem.getLostNode().isEmpty()))
                .forEach(problem -> worst.putIfAbsent(problem.getId(), problem));
        return List.copyOf(worst.values());
    }

    /** Empty until it works, and will do so until the next copy. Otherwise each copy would end the problem. */
    static Optional<String> recovery(Health health, String serviceId, String attempt) {
        var slots = all(health.state(), health.now()).stream()
                .filter(one -> one.plan.service().getId().equals(serviceId))
                .toList();
        if (slots.isEmpty() || slots.stream().anyMatch(one -> one.mark() != Mark.OK || one.losesTooMuchAtNextCopy())) {
            return Optional.empty();
        }
        return Optional.of(attempt.equals(FEW_WITNESSES) ? "has enough witnesses again" : "can fail over again");
    }

    public static List<FailoverStatus> statuses(ClusterState state, Instant now) {
        return all(state, now).stream().map(FailoverHealth::status).toList();
    }

    private FailoverStatus status() {
        return FailoverStatus.newBuilder()
                .setService(serviceName())
                .setText(text())
                .setObstacle(why())
                .addAllVolumes(plan.volumes().stream().map(Volume::getName).toList())
                .addAllPast(PastFailover.all(state, plan.service()).stream()
                        .filter(past -> past.failover().getSlot() == plan.slot())
                        .map(PastFailover::line)
                        .toList())
                .build();
    }

    public String serviceName() {
        return Names.of(plan.service());
    }

    public Mark mark() {
        if (plan.obstacle().isPresent()) {
            return isHomeLost() ? Mark.BAD : Mark.WARN;
        }
        return isHomeLost() || plan.underWay() ? Mark.RUN : Mark.OK;
    }

    /** Follows the service's name. */
    public String text() {
        return replica(plan.service(), plan.slot()) + outlook();
    }

    /** The obstacle as a sentence; empty if there is none. */
    public String why() {
        // A task gets its lease when it starts.
        boolean starting = !isHomeLost()
                && state.tasksBySlot(plan.service().getId(), plan.slot()).stream()
                        .noneMatch(TaskStates::up);
        return plan.obstacle()
                .map(text -> starting ? "Its task has not started yet." : Words.sentence(text))
                .orElse("");
    }

    /** Begins a text about one of several slots. */
    static String replica(Service service, long slot) {
        return Replicas.of(service.getSpec()) > 1 ? "(replica " + slot + ") " : "";
    }

    private String outlook() {
        if (plan.obstacle().isPresent()) {
            return isHomeLost() ? "does not fail over" : "would not fail over";
        }
        // On shared storage, the scheduler chooses.
        var to = "to " + (plan.volumes().isEmpty() ? "another node" : NodeName.of(state, plan.standbyNode()));
        if (plan.beginsAt().filter(now::isBefore).isPresent()) {
            return "begins to fail over " + to + " at "
                    + new Age(plan.beginsAt().get(), now).plainClock() + ", unless " + home() + " returns";
        }
        return mark() == Mark.RUN
                ? "is failing over " + to
                : "would fail over " + to
                        + plan.dataAt()
                                .map(at -> ", losing " + new Age(at, now).span() + " of writes")
                                .orElse("");
    }

    private Optional<HealthProblem> problem() {
        if (mark() == Mark.BAD) {
            return Optional.of(
                    problem(Mark.BAD, text()).setWhy(why()).setFix(waysOut()).build());
        }
        if (isHomeLost()) {
            return Optional.of(failingOver());
        }
        if (mark() == Mark.WARN && !now.isBefore(lastChange().plus(SETTLING))) {
            return Optional.of(problem(Mark.WARN, text())
                    .setWhy(why() + " If " + home() + " is lost, the service waits for you.")
                    .setFix(remedy())
                    .build());
        }
        return plan.writers().stream()
                .flatMap(task -> fewWitnesses(task).stream())
                .findFirst()
                .map(HealthProblem.Builder::build);
    }

    private HealthProblem failingOver() {
        var fix = "It needs no command.";
        if (!plan.underWay()) {
            fix = repair().orElse(fix)
                    + (plan.dataAt().isPresent()
                            ? " To lose nothing, bring " + home() + " back before it begins."
                            : "");
        }
        var lost = plan.dataAt()
                .map(at -> "Its writes since " + StorageOperations.time(Timestamps.of(at)) + " will be lost.");
        return problem(Mark.WARN, text())
                .setLostNode(plan.home())
                .setWhy(lost.orElse(""))
                .setFix(fix)
                .build();
    }

    private HealthProblem.Builder problem(Mark mark, String text) {
        var home = state.node(plan.home());
        var since = home.isPresent() && isHomeLost() ? home.get().getStatus().getSince() : Timestamps.of(now);
        return Problems.of(Topic.FAILOVER, plan.service().getId(), mark, since, serviceName(), text);
    }

    private Instant lastChange() {
        var nodes = Stream.concat(
                        Stream.of(plan.home(), plan.standbyNode()),
                        plan.writers().stream().flatMap(Leases::witnesses).map(Witness::getNodeId))
                .flatMap(id -> state.node(id).stream())
                .map(Node::getStatus)
                .filter(status -> status.getState() != NodeState.NODE_DOWN)
                .map(status -> Timestamps.instant(status.getSince()));
        var tasks = state.tasksBySlot(plan.service().getId(), plan.slot()).stream()
                .filter(TaskStates::active)
                .map(task -> TaskStates.up(task)
                        ? TaskTimes.entered(task, TaskState.TASK_RUNNING).orElse(TaskTimes.created(task))
                        : now);
        return Stream.concat(nodes, tasks)
                .reduce(Timestamps.instant(plan.service().getMeta().getUpdatedAt()), (a, b) -> a.isAfter(b) ? a : b);
    }

    /** Most obstacles say themselves what to do. */
    private String remedy() {
        if (!plan.volumes().isEmpty() && NodeEligibility.isDown(state.node(plan.standbyNode()))) {
            return "Bring " + NodeName.of(state, plan.standbyNode()) + " back, or wait until another node has a copy.";
        }
        if (plan.tooOld()) {
            return "Check its copies: muster volume status\n" + largerLoss();
        }
        return plan.dataAt().isEmpty() && !plan.volumes().isEmpty() ? "Check its copies: muster volume status" : "";
    }

    private String waysOut() {
        var advice = plan.volumes().stream()
                .flatMap(volume -> VolumeAdvice.of(state, volume).stream())
                .findFirst();
        if (advice.isEmpty()) {
            return "Bring " + home()
                    + " back.\nOr make sure that it is switched off, and let the service go on without it: "
                    + "muster node rm --force " + VolumeAdvice.reference(state, plan.home());
        }
        return repair().map(text -> text + "\n").orElse("")
                + StorageHealth.ways(advice.get())
                + (plan.tooOld() ? "\n" + largerLoss() : "");
    }

    /** What the standby node has found wrong. A failover tries all the same, since that may be out of date. */
    private Optional<String> repair() {
        if (plan.standbyNode().isEmpty()) {
            return Optional.empty();
        }
        return plan.writers().stream()
                .flatMap(task -> StandbyNodes.obstacle(state, task, plan.standbyNode()).stream())
                .findFirst()
                .map(text -> "It cannot move until this is repaired: " + text + ".");
    }

    private String largerLoss() {
        return "Or allow a larger loss: muster service update --failover DURATION " + serviceName();
    }

    private boolean losesTooMuchAtNextCopy() {
        var leaseEnd = plan.beginsAt()
                .filter(now::isBefore)
                .orElse(now)
                .plus(interval())
                .plus(FAILOVER);
        return plan.dataAt()
                .flatMap(at -> FailoverStep.excessiveLoss(at, leaseEnd, plan.maxLoss()))
                .isPresent();
    }

    private Duration interval() {
        return plan.volumes().stream()
                .map(volume -> Durations.duration(volume.getPolicy().getStandby()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Present if some witnesses are silent, and the loss of one more would freeze the task. */
    private Optional<HealthProblem.Builder> fewWitnesses(Task task) {
        var list = Leases.lastList(task);
        var silent = Leases.report(state, task).getSilentList();
        var needed = Leases.witnesses(list)
                .map(Witness::getNodeId)
                .filter(id ->
                        !silent.contains(id) && !renews(list, other -> !other.equals(id) && !silent.contains(other)))
                .map(id -> NodeName.of(state, id))
                .sorted()
                .toList();
        if (!list.getEnforced() || silent.isEmpty() || needed.isEmpty()) {
            return Optional.empty();
        }
        var names = Words.few(
                silent.stream().map(id -> NodeName.of(state, id)).sorted().toList());
        var down = silent.stream()
                .filter(id -> NodeEligibility.isDown(state.node(id)))
                .findFirst();
        return Optional.of(problem(
                        Mark.WARN,
                        replica(plan.service(), plan.slot()) + "would be frozen if " + String.join(" or ", needed)
                                + " failed")
                .setWhy("Its task on " + home()
                        + " runs only while other hosts renew its lease, and it gets no answer from " + names + ".")
                .setFix(down.map(id -> "Bring " + NodeName.of(state, id) + " back")
                                .orElse("Check that " + names + " can be reached from " + home() + " on the VXLAN port")
                        + ".\nOr turn its failover off: muster service update --label-rm "
                        + FailoverLabel.LABEL.key() + " " + serviceName())
                .setAttempt(FEW_WITNESSES));
    }

    private static boolean renews(WitnessList list, Predicate<String> answers) {
        return answers.test(list.getStandby().getNodeId())
                || list.getManagersList().stream()
                                .map(Witness::getNodeId)
                                .filter(answers)
                                .count()
                        >= list.getNeeded();
    }

    private boolean isHomeLost() {
        var home = state.node(plan.home());
        return home.isEmpty() || NodeEligibility.isDown(home);
    }

    private String home() {
        return NodeName.of(state, plan.home());
    }
}
