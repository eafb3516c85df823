package dev.muster.manager.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DeviceRequest;
import dev.muster.api.Node;
import dev.muster.api.Reason;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.service.fit.Candidate;
import dev.muster.manager.service.fit.ReservedPlaces;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.Touched;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the devices that CDI files describe, and what waiting tasks say. */
class DeviceScenarioTest {
    private static final Duration SETTLE = Duration.ofSeconds(30);

    private final Simulation cluster = new Simulation(7);

    /** @param devices the names of each, separated by spaces */
    private static Node.Builder with(Node.Builder node, String... devices) {
        var description = node.getDescriptionBuilder().clearDevices();
        description.getResourcesBuilder().clearGeneric();
        for (String device : devices) {
            var names = List.of(device.split(" ", -1));
            description.addDevicesBuilder().addAllNames(names);
            description.getResourcesBuilder().addGeneric(DeviceNames.resource(names.getFirst()));
        }
        return node;
    }

    private static ServiceSpec.Builder asking(ServiceSpec.Builder spec, String driver, long count) {
        DeviceRequests.add(
                DeviceRequest.newBuilder().setDriver(driver).setCount(count).build(), spec.getTaskBuilder());
        return spec;
    }

    private void create(String name, String driver, long count) {
        cluster.create(asking(Specs.replicated(name, 1), driver, count));
        cluster.run(SETTLE);
    }

    private Task only(String service) {
        var active = cluster.tasks(service).stream().filter(TaskStates::active).toList();
        assertThat(active).hasSize(1);
        return active.getFirst();
    }

    private static List<String> held(Task task) {
        return task.getAssignedResourcesList().stream()
                .flatMap(one -> DeviceNames.name(one).stream())
                .toList();
    }

    @Test
    void aCountReservesWhileAllSharesAndWaitingTasksSayWhichDeviceTheyLack() {
        cluster.nodes(1);
        create("first", "", 1);
        create("shares", "nvidia", DeviceRequests.ALL);
        assertThat(only("first").getStatus().getErr())
                .endsWith("a task reserves 1 gpu, and no CDI file there describes such a device that can be used");
        assertThat(only("shares").getStatus().getErr())
                .startsWith("no suitable node (missing device on 1 node): a task needs nvidia.com/gpu=all");

        cluster.node("node1", node -> with(node, "nvidia.com/gpu=GPU-a"));
        cluster.run(SETTLE);
        create("second", "nvidia", 1);
        assertThat(held(only("first"))).containsExactly("nvidia.com/gpu=GPU-a");
        assertThat(only("shares").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(only("second").getStatus().getErr())
                .endsWith(
                        "1 nvidia.com/gpu, and at most 0 is free there (to share devices, ask for \"all\" instead of a count)");
    }

    @Test
    void aTaskKeepsItsDeviceWhenTheFileVanishesAndComesBackWithOtherNames() {
        cluster.put(with(Specs.node("node1"), "a.com/gpu=0").build());
        create("first", "", 1);
        var before = only("first");
        cluster.node("node1", node -> with(node));
        cluster.run(SETTLE);
        cluster.node("node1", node -> with(node, "a.com/gpu=GPU-a a.com/gpu=0"));
        create("second", "", 1);
        assertThat(only("first")).isEqualTo(before);
        assertThat(only("second").getNodeId()).isEmpty();
    }

    @Test
    void aDeviceWhoseUuidIsGoneIsNotReservedAgainByItsIndex() {
        cluster.put(with(Specs.node("node1"), "a.com/gpu=GPU-a a.com/gpu=0").build());
        create("first", "", 1);

        cluster.node("node1", node -> with(node, "a.com/gpu=0"));
        create("second", "", 1);
        assertThat(only("second").getNodeId()).isEmpty();

        cluster.remove("first");
        cluster.run(SETTLE);
        assertThat(held(only("second"))).containsExactly("a.com/gpu=0");
    }

    /** The services' ids decide which is asked first, so both orders are tried. */
    @ParameterizedTest
    @ValueSource(strings = {"db waits", "waits db"})
    void aWaitingTaskDoesNotTakeTheDeviceOfOneThatRestarts(String order) {
        cluster.put(with(Specs.node("node1"), "a.com/gpu=0").build());
        Stream.of(order.split(" ")).forEach(name -> cluster.create(asking(Specs.replicated(name, 0), "", 1)));
        for (var name : List.of("db", "waits")) {
            cluster.scale(name, 1);
            cluster.run(SETTLE);
        }

        cluster.crash(only("db"));
        assertThat(wouldBePlaced()).as("before the replacement exists").isEmpty();
        cluster.run(SETTLE);
        assertThat(only("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);

        // As after a reboot, where the file comes late.
        cluster.node("node1", node -> with(node));
        cluster.crash(only("db"));
        cluster.run(SETTLE);
        assertThat(cluster.tasks("db")).noneMatch(task -> ReservedPlaces.dependOn(cluster.state(), task));
        var pending = only("db");
        var held = pending.toBuilder();
        held.getStatusBuilder().getReasonBuilder().setCode(Reason.Code.VOLUME_HELD);
        cluster.replace(held.build());
        assertThat(cluster.tasks("db"))
                .as("as during a restore")
                .anyMatch(task -> ReservedPlaces.dependOn(cluster.state(), task));
        cluster.replace(only("db").toBuilder().setStatus(pending.getStatus()).build());
        cluster.node("node1", node -> with(node, "a.com/gpu=0"));
        cluster.run(SETTLE);
        assertThat(only("db").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
    }

    private List<String> wouldBePlaced() {
        return new SchedulerReconciler()
                .decide(cluster.state(), cluster.now(), new Random(1), Touched.EVERYTHING).changeSets().stream()
                        .flatMap(changes -> changes.getChangesList().stream())
                        .map(change -> change.getObject().getTask())
                        .filter(task -> !task.getNodeId().isEmpty())
                        .map(Task::getServiceName)
                        .toList();
    }

    @Test
    void theDeviceOfATaskThatIsNotRestartedGoesToOneThatWaits() {
        cluster.put(with(Specs.node("node1"), "a.com/gpu=0").build());
        var once = asking(Specs.replicated("once", 1), "", 1);
        once.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        cluster.create(once);
        cluster.run(SETTLE);
        create("waits", "", 1);

        cluster.crash(only("once"));
        cluster.run(SETTLE);

        assertThat(held(only("waits"))).containsExactly("a.com/gpu=0");
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_FIRST", "START_FIRST"})
    void anUpdateHandsOverTheOnlyGpu(UpdateConfig.Order order) {
        cluster.put(with(Specs.node("node1"), "a.com/gpu=0").build());
        cluster.create(asking(Specs.replicated("web", 1), "", 1)
                .setUpdate(Specs.update(1, Duration.ZERO).setOrder(order)));
        cluster.run(SETTLE);
        var before = only("web");
        cluster.update("web", spec -> Specs.image(spec, "v2"));
        cluster.run(SETTLE.multipliedBy(4));
        assertThat(only("web").getRevision()).isGreaterThan(before.getRevision());
        assertThat(only("web").getStatus().getState()).isEqualTo(TaskState.TASK_RUNNING);
        assertThat(held(only("web"))).containsExactly("a.com/gpu=0");
    }

    @Test
    @Tag("slow")
    void noDeviceIsReservedTwiceInAThousandPlacements() {
        var random = new SplittableRandom(55);
        cluster.agents().times(Duration.ofSeconds(1), Duration.ofSeconds(3));
        for (int node = 1; node <= 4; node++) {
            cluster.put(with(
                            Specs.node("node" + node),
                            "amd.com/gpu=0",
                            "amd.com/gpu=1",
                            "nvidia.com/gpu=0",
                            "nvidia.com/gpu=1")
                    .build());
        }
        var drivers = List.of("", "nvidia", "amd");
        for (int service = 0; service < 6; service++) {
            var spec = asking(Specs.replicated("s" + service, 0), drivers.get(service % 3), 1);
            cluster.create(service < 3 ? spec : asking(spec, "amd", 1));
        }
        Set<String> placed = new HashSet<>();
        for (int step = 0; placed.size() < 1000; step++) {
            assertThat(step).as("steps for %d placements", placed.size()).isLessThan(5000);
            String service = "s" + random.nextInt(6);
            String image = "v" + step;
            if (random.nextInt(3) == 0) {
                cluster.update(service, spec -> Specs.image(spec, image));
            } else {
                cluster.scale(service, random.nextInt(5));
            }
            cluster.run(Duration.ofSeconds(1));
            for (String node : cluster.state().nodes().keySet()) {
                var holding = cluster.state().tasksByNode(node).values().stream()
                        .filter(TaskStates::holds)
                        .toList();
                holding.forEach(task -> placed.add(task.getId()));
                // A successor is prepared with the devices of the task that it waits for.
                assertThat(holding.stream()
                                .filter(task -> Candidate.formerOf(cluster.state(), task)
                                        .filter(holding::contains)
                                        .isEmpty())
                                .flatMap(task -> held(task).stream()))
                        .as("the devices of %s at step %d", node, step)
                        .doesNotHaveDuplicates();
                assertThat(holding)
                        .allSatisfy(task -> assertThat(held(task))
                                .hasSize(task.getServiceName().compareTo("s3") < 0 ? 1 : 2));
            }
        }
    }
}
