package dev.muster.worker.agent;

import static dev.muster.worker.agent.AgentLab.awaitSession;
import static dev.muster.worker.agent.AgentLab.awaitState;
import static dev.muster.worker.agent.AgentLab.complete;
import static dev.muster.worker.agent.AgentLab.endpoint;
import static dev.muster.worker.agent.AgentLab.generation;
import static dev.muster.worker.agent.AgentLab.network;
import static dev.muster.worker.agent.AgentLab.revision;
import static dev.muster.worker.agent.AgentLab.task;
import static dev.muster.worker.agent.AgentLab.web;
import static dev.muster.worker.task.TaskLab.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.AssignmentChange;
import dev.muster.api.KeptTable;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.ProxyStatus;
import dev.muster.api.TaskState;
import dev.muster.api.table.KnownTables;
import dev.muster.api.table.TablePart;
import dev.muster.host.TestPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that connects to a new leader reports which network tables it has, and is not sent them again. */
@Tag("kernel")
class ReturningAgentTest {
    private static final AssignmentChange NINE = endpoint("net1", "t9", true);

    @TempDir
    Path directory;

    @AutoClose
    private AgentLab node;

    private FakeManager manager;

    @BeforeEach
    void open() throws Exception {
        node = new AgentLab(directory);
        manager = node.connectedManager();
        assertThat(manager.known).containsExactly(List.of());
        manager.assign(complete(1, 1, network("net1"), NINE).build());
        awaitInForce(1, 1);
    }

    @Test
    void keepsItsAssignmentsIfTheNextLeaderConfirmsThem() {
        comeBack();
        assertThat(manager.known.getLast())
                .isEqualTo(KnownTables.of(List.of(NINE.getSet())).messages());

        manager.assign(complete(2, 1, network("net1")).addKept(kept(NINE)).build());

        awaitInForce(2, 1);
        assertThat(endpoints()).extracting(NetworkEndpoint::getTaskId).containsExactly("t9");
    }

    @Test
    void anAgentThatWasRestartedHasItsTablesToo() {
        node.agent.close();
        manager.dropSession();
        node.restart();
        node.connect(manager.address());
        awaitSession(manager);

        assertThat(manager.known.getLast())
                .isEqualTo(KnownTables.of(List.of(NINE.getSet())).messages());
    }

    @Test
    void routesOutliveTheDaemonUntilManagersSendASetWithoutThem() {

        try {
            manager.assign(complete(1, 2, network("net1"), proxy()).build());
            awaitInForce(1, 2);
            await(
                    "the proxy's status",
                    () -> manager.descriptions.stream()
                            .anyMatch(sent -> sent.getDescription().getProxy().getRunning()));
            node.agent.close();
            manager.dropSession();
            node.restart();
            await(
                    "the adoption",
                    () -> node.lab
                            .services
                            .proxy()
                            .status()
                            .filter(ProxyStatus::getRunning)
                            .isPresent());

            node.connect(manager.address());
            awaitSession(manager);
            manager.assign(complete(2, 1, network("net1")).build());
            await("the proxy's end", () -> !Files.exists(directory.resolve("proxy")));
        } finally {
            node.lab.services.proxy().remove();
        }
    }

    @Test
    void aTaskThatWasGivenUpStopsOnlyAfterTheRoutesHaveLeftIt() {
        var proxy = proxy();
        try {
            manager.assign(complete(1, 2, network("net1"), NINE, proxy, task(web(1)), revision(web(1)))
                    .build());
            awaitState(manager, 1, TaskState.TASK_RUNNING);
            awaitInForce(1, 2);
            comeBack();
            var wanted = new CopyOnWriteArrayList<TaskState>();
            node.lab.network.afterProgram(() -> node.agent
                    .controllers()
                    .tasks()
                    .forEach(one -> wanted.add(one.task().getDesiredState())));
            var stop = task(web(1)).toBuilder();
            stop.getSetBuilder().getTaskBuilder().setDesiredState(TaskState.TASK_SHUTDOWN);

            manager.assign(complete(2, 1, network("net1"), proxy, stop.build(), revision(web(1)))
                    .build());

            awaitState(manager, 1, TaskState.TASK_SHUTDOWN);
            assertThat(wanted).startsWith(TaskState.TASK_RUNNING);
        } finally {
            node.lab.services.proxy().remove();
        }
    }

    @Test
    void fullAssignmentsReplaceTheKeptOnes() {
        comeBack();

        manager.assign(
                complete(2, 1, network("net1"), endpoint("net1", "t8", true)).build());

        awaitInForce(2, 1);
        assertThat(endpoints()).extracting(NetworkEndpoint::getTaskId).containsExactly("t8");
    }

    @Test
    void itAsksForEverythingAfterATableHasComeOutWrong() {
        comeBack();

        manager.assign(complete(2, 1, network("net1"))
                .addKept(kept(endpoint("net1", "t7", true)))
                .build());

        await("another session", () -> manager.known.size() == 3);
        assertThat(manager.known.getLast()).isEmpty();
        assertThat(manager.acknowledged).doesNotContain(generation(2, 1));
        assertThat(endpoints()).extracting(NetworkEndpoint::getTaskId).containsExactly("t9");
    }

    private static AssignmentChange proxy() {
        var settings = AssignmentChange.newBuilder();
        settings.getSetBuilder()
                .getProxyBuilder()
                .setHttpPort(TestPorts.reserve())
                .setHttpsPort(TestPorts.reserve());
        return settings.build();
    }

    private void comeBack() {
        manager.dropSession();
        awaitSession(manager);
    }

    private void awaitInForce(long term, long number) {
        await("in force", () -> manager.acknowledged.contains(generation(term, number)));
    }

    private List<NetworkEndpoint> endpoints() {
        return List.copyOf(node.lab.network.programmed().getLast().endpoints());
    }

    /** All that the agent has stays, and the table is to have these rows. */
    private static KeptTable kept(AssignmentChange... rows) {
        var parts = TablePart.cut(Stream.of(rows).map(AssignmentChange::getSet).toList());
        ByteString digest = TablePart.digest(TablePart.digests(parts));
        return KeptTable.newBuilder().setNetworkId("net1").setDigest(digest).build();
    }
}
