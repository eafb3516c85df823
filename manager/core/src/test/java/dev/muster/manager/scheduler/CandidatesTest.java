package dev.muster.manager.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Availability;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.fit.Candidates;
import dev.muster.manager.service.fit.TaskGroup;
import dev.muster.manager.service.placement.Constraint;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.Touched;
import dev.muster.manager.state.object.ObjectKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CandidatesTest {
    private static final int NODES = 100;
    private static final List<String> CONSTRAINTS = List.of(
            "node.role==worker",
            "node.labels.zone!=z1",
            "node.labels.rack==R0",
            "node.id!=n3",
            "Node.Labels.serial==S8",
            "node.labels.serial!=s9",
            "node.id==n7",
            "node.hostname==N5");

    @Test
    void asksOnlyNodesThatMeetTheConstraintsAndMayBeTheEmptiest() {
        var state = new ClusterStateBuilder();
        for (int i = 1000; i < 2000; i++) {
            var node = Specs.node("n" + i);
            node.getSpecBuilder()
                    .getAnnotationsBuilder()
                    .putLabels("zone", "z" + i % 3)
                    .putLabels("serial", "s" + i);
            state.put(node.build());
        }
        state.put(service(Specs.replicated("web", 1))).put(task("web", 1, "n1000", TaskState.TASK_RUNNING));
        var asked = new ArrayList<String>();

        new Candidates(state.build())
                .shortlist(
                        2,
                        Constraints.of(List.of("node.labels.zone!=z0")),
                        _ -> List.of(),
                        one -> asked.add(one.node().getId()),
                        _ -> true);

        assertThat(asked).containsExactlyInAnyOrder("n1003", "n1006", "n1001");
    }

    @Test
    void asksOnlyTheNodeThatALabelOfItsOwnNames() {
        var asked = new ArrayList<String>();

        new Candidates(cluster(new SplittableRandom(1)))
                .shortlist(
                        2,
                        Constraints.of(List.of("node.labels.serial==S8")),
                        _ -> List.of(),
                        one -> asked.add(one.node().getId()),
                        _ -> true);

        assertThat(asked).containsExactly("n8");
    }

    @Test
    void aLabelDividesFamiliesOnlyWhileItHasFewValues() {
        var state = new ClusterStateBuilder();
        for (int i = 0; i < 65; i++) {
            assertThat(state.build().nodeRanking().nodeIds()).hasSize(i);
            var node = Specs.node("n" + i);
            node.getDescriptionBuilder().putEngineLabels("serial", "s" + i);
            state.put(node.build());
        }
        assertThat(state.build().nodeRanking().nodeIds())
                .singleElement()
                .satisfies(family -> assertThat(family).hasSize(65));
        assertThat(state.remove(ObjectKey.node("n3")).build().nodeRanking().nodeIds())
                .hasSize(64);
    }

    /** A label with a name of its own makes each node a family, so that all are compared. */
    @Test
    void tasksGoWhereAComparisonOfAllNodesPutsThem() {
        for (int seed = 0; seed < 150; seed++) {
            var state = cluster(new SplittableRandom(seed));
            var apart = new ClusterStateBuilder(state);
            for (var node : state.nodes().values()) {
                var own = node.toBuilder();
                own.getSpecBuilder().getAnnotationsBuilder().putLabels(node.getId(), "own");
                apart.put(own.build());
            }
            assertThat(apart.build().nodeRanking().nodeIds())
                    .hasSize(state.nodes().size());
            assertThat(places(state)).as("seed " + seed).isNotEmpty().isEqualTo(places(apart.build()));
        }
    }

    @Test
    void theShortlistHasTheEmptiestNodesOfEachBranchWhileThePassPlacesTasks() {
        for (int seed = 0; seed < 20; seed++) {
            var random = new SplittableRandom(seed);
            var state = cluster(random);
            var candidates = new Candidates(state);
            var group = new TaskGroup(state.revision("a", 1).orElseThrow(), List.of());
            Function<Node, List<String>> zone =
                    node -> List.of(Constraint.label("node.labels.zone", node).orElseThrow());
            Predicate<Candidate> passes =
                    one -> NodeEligibility.takesTasks(one.node()) && one.covers(group.reservations(), Optional.empty());
            for (int round = 0; round < 10; round++) {
                int tasks = random.nextInt(1, 6);
                var branches = candidates.all().stream()
                        .filter(passes)
                        .sorted(Candidate.EMPTIEST_FIRST)
                        .collect(Collectors.groupingBy(one -> zone.apply(one.node())));
                var best = branches.values().stream()
                        .flatMap(branch -> branch.stream().limit(tasks))
                        .toList();

                assertThat(candidates.shortlist(tasks, Constraints.of(List.of()), zone, passes, _ -> true))
                        .containsAll(best);

                for (var chosen : best) {
                    candidates.chosen("a", chosen);
                    var _ = chosen.place(group, Task.getDefaultInstance(), Optional.empty());
                }
            }
        }
    }

    private static List<String> places(ClusterState state) {
        var log = new LocalLog(new ClusterStates(state));
        log.propose(new SchedulerReconciler()
                .decide(state, Instant.EPOCH, new SplittableRandom(1), Touched.EVERYTHING)
                .changeSets());
        return log.states().current().taskQueries().tasksObserved(TaskState.TASK_ASSIGNED).stream()
                .map(task -> task.getId() + " on " + task.getNodeId())
                .toList();
    }

    private static ClusterState cluster(SplittableRandom random) {
        var state = new ClusterStateBuilder();
        for (int i = 0; i < NODES; i++) {
            var node = Specs.node("n" + i);
            node.getSpecBuilder()
                    .setAvailability(
                            random.nextInt(10) == 0
                                    ? Availability.AVAILABILITY_PAUSE
                                    : Availability.AVAILABILITY_ACTIVE)
                    .getAnnotationsBuilder()
                    .putLabels("zone", "z" + random.nextInt(2))
                    .putLabels("rack", "r" + random.nextInt(2))
                    .putLabels("serial", "s" + i);
            node.getDescriptionBuilder().getResourcesBuilder().setMemoryBytes(random.nextInt(12));
            state.put(node.build());
        }
        for (var name : List.of("a", "b", "c", "d", "e")) {
            var spec =
                    Specs.constrained(Specs.replicated(name, 1), CONSTRAINTS.get(random.nextInt(CONSTRAINTS.size())));
            Specs.reservations(spec).setMemoryBytes(random.nextInt(3));
            spec.getTaskBuilder()
                    .getPlacementBuilder()
                    .addAllSpread(List.of("node.labels.zone", "node.labels.rack", "node.labels.serial")
                            .subList(0, random.nextInt(4)));
            state.put(service(spec));
            for (int i = random.nextInt(60); i > 0; i--) {
                // A slot that comes twice moves or ends its task.
                var observed = random.nextInt(5) == 0 ? TaskState.TASK_FAILED : TaskState.TASK_RUNNING;
                state.put(task(name, random.nextInt(10, 60), "n" + random.nextInt(NODES), observed));
            }
            for (int slot = random.nextInt(1, 7); slot > 0; slot--) {
                state.put(task(name, slot, "", TaskState.TASK_PENDING));
            }
        }
        return state.remove(ObjectKey.node("n" + random.nextInt(NODES))).build();
    }

    private static Service service(ServiceSpec.Builder spec) {
        return Service.newBuilder()
                .setId(spec.getAnnotations().getName())
                .setSpec(spec)
                .build();
    }

    private static Task task(String service, int slot, String node, TaskState observed) {
        return Task.newBuilder()
                .setId(service + "." + slot)
                .setServiceId(service)
                .setSlot(slot)
                .setNodeId(node)
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(observed))
                .build();
    }
}
