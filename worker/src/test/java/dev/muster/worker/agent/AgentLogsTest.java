package dev.muster.worker.agent;

import static dev.muster.api.TaskState.TASK_REJECTED;
import static dev.muster.api.TaskState.TASK_RUNNING;
import static dev.muster.worker.agent.AgentLab.awaitState;
import static dev.muster.worker.agent.AgentLab.complete;
import static dev.muster.worker.agent.AgentLab.incremental;
import static dev.muster.worker.agent.AgentLab.revision;
import static dev.muster.worker.agent.AgentLab.runWeb;
import static dev.muster.worker.agent.AgentLab.task;
import static dev.muster.worker.agent.AgentLab.web;
import static dev.muster.worker.task.TaskLab.await;
import static dev.muster.worker.task.TaskLab.container;
import static dev.muster.worker.task.TaskLab.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Driver;
import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.LogStream;
import dev.muster.api.PublishRequest;
import dev.muster.api.SubscriptionMessage;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.ContainerIds;
import dev.muster.worker.task.TaskLab;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs on their way to a manager. */
@Tag("kernel")
class AgentLogsTest {
    @TempDir
    Path directory;

    @AutoClose
    private AgentLab node;

    @BeforeEach
    void open() {
        node = new AgentLab(directory);
    }

    @Test
    void sendsLogsOfMatchingTasksAndFollowsNewOnes() throws Exception {
        var manager = node.connectedManager();
        await("subscriptions", manager::hasSubscriptions);
        runWeb(manager, 1);
        node.lab.logs.write(ContainerIds.of(id(1)), LogStream.LOG_STDOUT, "one\n");
        node.lab.logs.write(ContainerIds.of(id(1)), LogStream.LOG_STDERR, "unwanted\n");
        var selector = LogSelector.newBuilder().addServiceIds("service1");
        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(selector)
                .setOptions(LogOptions.newBuilder().setStdout(true).setFollow(true))
                .build());
        await("first line", () -> lines(manager, "s1").contains("one\n"));

        manager.assign(incremental(1, 2, task(web(2))).build());
        awaitState(manager, 2, TASK_RUNNING);
        node.lab.logs.write(ContainerIds.of(id(2)), LogStream.LOG_STDOUT, "two\n");

        await("line of the new task", () -> lines(manager, "s1").contains("two\n"));
        assertThat(lines(manager, "s1")).containsExactly("one\n", "two\n");
        var last = manager.published.getLast().getMessages(0);
        assertThat(last.getContext().getTaskId()).isEqualTo(id(2));
        assertThat(last.getContext().getNodeId()).isEqualTo("node1");
        assertThat(last.getStream()).isEqualTo(LogStream.LOG_STDOUT);
    }

    @Test
    void endsASubscriptionThatDoesNotFollow() throws Exception {
        var manager = node.connectedManager();
        await("subscriptions", manager::hasSubscriptions);
        runWeb(manager, 1);
        for (int i = 0; i < 5000; i++) {
            node.lab.logs.write(
                    ContainerIds.of(id(1)), LogStream.LOG_STDOUT, "line " + i + " " + "x".repeat(100) + "\n");
        }

        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(LogSelector.newBuilder().addTaskIds(id(1)))
                .setOptions(LogOptions.newBuilder().setStdout(true).setStderr(true))
                .build());

        await("done", () -> manager.published.stream().anyMatch(PublishRequest::getDone));
        var lines = lines(manager, "s1");
        assertThat(lines).hasSize(5000);
        assertThat(lines.getLast()).startsWith("line 4999 ");
        assertThat(manager.published).hasSizeLessThan(500);
        assertThat(manager.published.stream().mapToInt(PublishRequest::getSerializedSize))
                .allMatch(size -> size < 80 * 1024);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergesTheTasksByTimeAndJoinsLongLines(boolean follow) throws Exception {
        var manager = node.connectedManager();
        await("subscriptions", manager::hasSubscriptions);
        manager.assign(
                complete(1, 1, task(web(1)), task(web(2)), revision(web(1))).build());
        awaitState(manager, 1, TASK_RUNNING);
        awaitState(manager, 2, TASK_RUNNING);
        var written = new ArrayList<String>();
        // Each task has more than its share of the buffer, first while the other's lines are all later.
        for (int i = 0; i < 8000; i++) {
            int task = i < 3000 ? 2 : i < 6000 ? 1 : 1 + i % 2;
            written.add(i + "x".repeat(100) + "\n");
            node.lab.logs.write(
                    ContainerIds.of(id(task)), LogStream.LOG_STDOUT, written.getLast(), Instant.ofEpochMilli(i));
        }
        for (var part : List.of("y".repeat(16_384), "end\n")) {
            node.lab.logs.write(ContainerIds.of(id(1)), LogStream.LOG_STDOUT, part, Instant.ofEpochMilli(8000));
        }
        written.add("y".repeat(16_384) + "end\n");

        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(LogSelector.newBuilder().addServiceIds("service1"))
                .setOptions(LogOptions.newBuilder()
                        .setStdout(true)
                        .setFollow(follow)
                        .setInOrder(true))
                .build());

        await("the end of the old lines", () -> manager.published.stream().anyMatch(sent -> !sent.getInOrder()));
        assertThat(lines(manager, "s1")).isEqualTo(written);
    }

    @Test
    void linesCarryWhatTheOptionsOfTheLogName() throws Exception {
        var manager = node.connectedManager();
        await("subscriptions", manager::hasSubscriptions);
        var log = Driver.newBuilder()
                .putOptions("labels", "tier,com.docker.swarm.service.name,absent")
                .putOptions("env", "REGION,absent")
                .putOptions("tag", "{{.Name}}/{{.ID}}");
        var spec = TaskSpec.newBuilder()
                .setContainer(container()
                        .putLabels("tier", "front")
                        .putLabels("other", "x")
                        .addEnv("REGION=north={{.Task.Slot}}")
                        .addEnv("SECRET=x"))
                .setLogDriver(log)
                .build();
        var task = TaskLab.task(1, TASK_RUNNING, spec);
        manager.assign(complete(1, 1, task(task), revision(task)).build());
        awaitState(manager, 1, TASK_RUNNING);
        node.lab.logs.write(ContainerIds.of(id(1)), LogStream.LOG_STDOUT, "one\n");

        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(LogSelector.newBuilder().addTaskIds(id(1)))
                .setOptions(LogOptions.newBuilder().setStdout(true))
                .build());

        await("the line", () -> lines(manager, "s1").contains("one\n"));
        assertThat(manager.published.getFirst().getMessages(0).getAttributesMap())
                .containsOnly(
                        Map.entry("tier", "front"),
                        Map.entry("com.docker.swarm.service.name", "web"),
                        Map.entry("REGION", "north=1"),
                        Map.entry(
                                "tag",
                                "web.1." + id(1) + "/" + ContainerIds.of(id(1)).substring(0, 12)));
    }

    @Test
    void saysWhyATaskNeverStarted() throws Exception {
        var manager = node.connectedManager();
        await("subscriptions", manager::hasSubscriptions);
        var task = TaskLab.task(
                1, TASK_RUNNING, container().setStopSignal("SIGFOO").build());
        manager.assign(complete(1, 1, task(task), revision(task)).build());
        awaitState(manager, 1, TASK_REJECTED);

        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(LogSelector.newBuilder().addTaskIds(id(1)))
                .setOptions(LogOptions.newBuilder().setStdout(true))
                .build());

        await("done", () -> manager.published.stream().anyMatch(PublishRequest::getDone));
        assertThat(manager.published.stream().map(PublishRequest::getError))
                .contains("task " + id(1) + " never started: invalid signal: SIGFOO");
    }

    @Test
    void aSubscriptionForNothingIsDoneAtOnce() throws Exception {
        var manager = node.manager();
        node.connect(manager.address());
        await("subscriptions", manager::hasSubscriptions);

        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(LogSelector.newBuilder().addTaskIds("none"))
                .setOptions(LogOptions.newBuilder().setStdout(true))
                .build());

        await("done", () -> manager.published.stream().anyMatch(PublishRequest::getDone));
        assertThat(lines(manager, "s1")).isEmpty();
    }

    @Test
    void saysWhyASearchCannotBe() throws Exception {
        var manager = node.connectedManager();
        await("subscriptions", manager::hasSubscriptions);
        runWeb(manager, 1);

        manager.subscribe(SubscriptionMessage.newBuilder()
                .setId("s1")
                .setSelector(LogSelector.newBuilder().addTaskIds(id(1)))
                .setOptions(LogOptions.newBuilder().setStdout(true).setPattern("a(b"))
                .build());

        await("done", () -> manager.published.stream().anyMatch(PublishRequest::getDone));
        assertThat(manager.published.stream().map(PublishRequest::getError))
                .contains("task " + id(1) + ": missing closing ) at character 2 of the pattern");
    }

    private static List<String> lines(FakeManager manager, String subscription) {
        return manager.published.stream()
                .filter(request -> request.getSubscriptionId().equals(subscription))
                .flatMap(request -> request.getMessagesList().stream())
                .map(message -> message.getLine().toStringUtf8())
                .toList();
    }
}
