package dev.muster.manager.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.muster.api.ChangeSet;
import dev.muster.api.Config;
import dev.muster.api.Kind;
import dev.muster.api.ManagerStatus;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.TaskStatus;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateBoundsTest {
    private static final int MEGABYTE = 1024 * 1024;
    private static final long SMALL_HEAP = 328L * MEGABYTE;
    private static final long LARGE_HEAP = 4096L * MEGABYTE;

    /** What the manager with the small heap can hold. */
    private static final int CAPACITY = 100;

    private static ClusterState state(int megabytes) {
        var state = ClusterState.EMPTY
                .with(ObjectKey.node("n1"), manager("n1", SMALL_HEAP))
                .with(ObjectKey.node("n2"), manager("n2", LARGE_HEAP))
                .with(ObjectKey.node("old"), manager("old", 0));
        for (int i = 0; i < megabytes; i++) {
            state = state.with(ObjectKey.config("c" + i), config("c" + i, MEGABYTE));
        }
        return state;
    }

    private static Node manager(String id, long heapBytes) {
        return Node.newBuilder()
                .setId(id)
                .setManagerStatus(ManagerStatus.getDefaultInstance())
                .setDescription(
                        NodeDescription.newBuilder().setHostname("host-" + id).setHeapBytes(heapBytes))
                .build();
    }

    private static Config config(String id, int bytes) {
        var config = Config.newBuilder().setId(id);
        config.getSpecBuilder().setData(ByteString.copyFrom(new byte[bytes]));
        return config.build();
    }

    private static ChangeSetBuilder changes() {
        return new ChangeSetBuilder(Instant.EPOCH, "test");
    }

    private static Optional<String> refusal(ClusterState state, ChangeSet changeSet) {
        return StateBounds.refusal(state, changeSet).map(ProposalResult::message);
    }

    @Test
    void theSmallestManagerSaysHowMuchMayBeAdded() {
        var oneMore = changes().create(config("new", MEGABYTE)).build();
        assertThat(refusal(state(CAPACITY / 2), oneMore)).isEmpty();
        assertThat(refusal(state(CAPACITY), oneMore))
                .hasValueSatisfying(why -> assertThat(why)
                        .contains(
                                "the cluster's state is full", "100 MB that manager host-n1 can hold", "MUSTER_HEAP"));
    }

    @Test
    void tasksHaveRoomWhenUsersHaveNoneAndWhatMakesItSmallerIsAlwaysTaken() {
        var nearlyFull = state(CAPACITY * 9 / 10);
        var task = changes().create(Task.newBuilder().setId("t").build()).build();
        assertThat(refusal(nearlyFull, changes().create(config("new", 10)).build()))
                .isPresent();
        assertThat(refusal(nearlyFull, task)).isEmpty();

        var overFull = state(CAPACITY + 10);
        assertThat(refusal(overFull, task)).isPresent();
        assertThat(refusal(overFull, changes().delete(config("c1", MEGABYTE)).build()))
                .isEmpty();
        assertThat(refusal(
                        overFull,
                        changes()
                                .delete(config("c1", MEGABYTE))
                                .create(config("new", MEGABYTE / 2))
                                .build()))
                .isEmpty();
    }

    private static Service service(String name, int replicas) {
        var service = Service.newBuilder().setId("s");
        service.getSpecBuilder().getAnnotationsBuilder().setName(name);
        service.getSpecBuilder().getReplicatedBuilder().setReplicas(replicas);
        return service.build();
    }

    /** Otherwise nobody could follow the advice in the refusal. */
    @Test
    void acceptsAChangeThatShrinksTheStateLater() {
        var task = Task.newBuilder()
                .setId("t")
                .setDesiredState(TaskState.TASK_RUNNING)
                .setStatus(TaskStatus.newBuilder().setState(TaskState.TASK_RUNNING))
                .build();
        var service = service("web", 9);
        var network = Network.newBuilder().setId("net").build();
        var full = state(CAPACITY + 10)
                .with(ObjectKey.service("s"), service)
                .with(ObjectKey.network("net"), network)
                .with(new ObjectKey(Kind.KIND_TASK, "t"), task);
        var longer = task.toBuilder();
        longer.getStatusBuilder().setErr("killed after 10 s");
        var smaller = service("web", 3).toBuilder().setPreviousSpec(service.getSpec());
        for (Message taken : List.of(
                service.toBuilder().setPendingDelete(true).build(),
                smaller.build(),
                network.toBuilder().setPendingDelete(true).build(),
                task.toBuilder().setDesiredState(TaskState.TASK_REMOVE).build(),
                longer.clone()
                        .setStatus(longer.getStatus().toBuilder().setState(TaskState.TASK_FAILED))
                        .build(),
                manager("n1", LARGE_HEAP * 100))) {
            assertThat(refusal(full, changes().update(taken).build()))
                    .as("%s", taken)
                    .isEmpty();
        }
        for (Message refused : List.of(
                longer.build(),
                service("web with a much longer name", 3),
                smaller.setSpec(service("web", 900).getSpec()).build())) {
            assertThat(refusal(full, changes().update(refused).build()))
                    .as("%s", refused)
                    .isPresent();
        }
    }

    /** Each change that makes a large state grow asks for the smallest of them. */
    @Test
    void managersAreFoundWithoutALookAtOtherNodes() {
        var state = state(0);
        for (int i = 0; i < 100; i++) {
            state = state.with(
                    ObjectKey.node("w" + i), Node.newBuilder().setId("w" + i).build());
        }
        assertThat(state.managers()).containsOnlyKeys("n1", "n2", "old");

        var larger = state.with(ObjectKey.node("n1"), manager("n1", LARGE_HEAP));
        assertThat(StateBounds.room(larger))
                .as("as soon as it says that it has more")
                .isGreaterThan(StateBounds.room(state));
        var demoted = state.with(
                ObjectKey.node("n1"),
                state.node("n1").orElseThrow().toBuilder().clearManagerStatus().build());
        assertThat(demoted.managers()).containsOnlyKeys("n2", "old");
        assertThat(demoted.with(ObjectKey.node("n2"), null).managers()).containsOnlyKeys("old");
        assertThat(demoted.withVersion(7).managers()).containsOnlyKeys("n2", "old");
    }

    @Test
    void theSizeOfTheStateIsThatOfItsObjects() {
        var one = state(0);
        var two = one.with(ObjectKey.config("c"), config("c", MEGABYTE));
        assertThat(two.heapBytes() - one.heapBytes()).isBetween((long) MEGABYTE, MEGABYTE + 20_000L);
        assertThat(two.with(ObjectKey.config("c"), config("c", 10)).heapBytes() - one.heapBytes())
                .isBetween(10L, 500L);
        assertThat(two.with(ObjectKey.config("c"), null).heapBytes()).isEqualTo(one.heapBytes());
    }

    @Test
    void aManagerThatCannotHoldTheStateIsTurnedAwayButBeginsAgainWithWhatItHad() {
        assertThat(StateBounds.refusal(150L * MEGABYTE, SMALL_HEAP))
                .hasValueSatisfying(why -> assertThat(why).contains("needs 150 MB", "can hold 100 MB", "MUSTER_HEAP"));
        assertThat(StateBounds.refusalToResume(150L * MEGABYTE, SMALL_HEAP)).isEmpty();
        assertThat(StateBounds.refusalToResume(250L * MEGABYTE, SMALL_HEAP)).isPresent();
        assertThat(StateBounds.refusal(150L * MEGABYTE, 0))
                .as("one that does not say")
                .isEmpty();
    }

    @Test
    void anObjectThatIsInMemoryAlreadyIsNotLoadedTwice() {
        var before = state(2);
        var loader = new ClusterStateLoader(before);
        loader.add(StoredObjects.wrap(config("c0", MEGABYTE))).add(StoredObjects.wrap(config("c1", 7)));
        var loaded = loader.load(9);
        assertThat(loaded.config("c0").orElseThrow())
                .isSameAs(before.config("c0").orElseThrow());
        assertThat(loaded.config("c1")).hasValue(config("c1", 7));
    }
}
