package dev.muster.manager.monitoring.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.DismissProblemRequest;
import dev.muster.api.GetBackupStatusRequest;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.GetHealthResponse;
import dev.muster.api.GuardReport;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.NodeState;
import dev.muster.api.Notifications;
import dev.muster.api.StandbyCheck;
import dev.muster.api.Task;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.Problems;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.FailoverCluster;
import dev.muster.manager.storage.StorageCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverNotificationsTest {
    private FailoverCluster nodes = new FailoverCluster(1, 2);
    private final Notifications.Builder queue = Notifications.newBuilder();
    private NotifyPlan plan = new NotifyPlan();
    private Health health = Health.NONE;

    private List<String> messages(int seconds) {
        for (int second = 0; second < seconds; second++) {
            nodes.run(1);
            health = health.next(nodes.state(), UsageView.NOTHING, nodes.simulation.now());
            plan.queue(health, queue);
        }
        var messages = List.copyOf(queue.getQueueList());
        queue.clearQueue();
        return messages;
    }

    private GetHealthResponse status() {
        return nodes.simulation.control().status().get(GetHealthRequest.getDefaultInstance());
    }

    private List<HealthProblem> problems(Topic topic) {
        return status().getProblemsList().stream()
                .filter(problem -> problem.getTopic() == topic)
                .toList();
    }

    private Task deploy(boolean local) {
        return nodes.deploy(local ? FailoverCluster.local("db") : FailoverCluster.shared("db"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | would fail over to node., losing \\d+ s of writes
            false | would fail over to another node
            """)
    void aFailoverThatWouldWorkIsNoProblem(boolean local, String text) {
        nodes.simulation.create(local ? FailoverCluster.local("db") : FailoverCluster.shared("db"));

        assertThat(messages(200)).isEmpty();
        assertThat(status().getProblemsList()).isEmpty();
        assertThat(status().getFailovers(0).getText()).matches(text);
        assertThat(nodes.cluster
                        .calls
                        .status(GetBackupStatusRequest.getDefaultInstance())
                        .getFailoversList())
                .isEqualTo(status().getFailoversList());
    }

    @Test
    void anObstacleIsSaidAtOnceAndWarnedOfWhenItLasts() {
        nodes.deploy(StorageCluster.mounting(FailoverCluster.shared("db"), "data", Map.of()));
        assertThat(status().getFailovers(0).getObstacle()).contains("muster.standby");
        assertThat(status().getProblemsList()).isEmpty();

        assertThat(messages(200))
                .singleElement()
                .asString()
                .contains("Service db would not fail over.", "muster.standby");

        nodes.simulation.update(
                "db",
                spec -> spec.setAnnotations(spec.getAnnotations().toBuilder().clearLabels()));
        assertThat(messages(60)).isEmpty();
        assertThat(queue.getOpenMap()).isEmpty();
    }

    @Test
    void copiesThatAreTooRareGetOneMessage() {
        nodes.deploy(StorageCluster.mounting(FailoverCluster.shared("db"), "data", Map.of("muster.standby", "7m")));

        assertThat(messages(1400)).singleElement().asString().contains("more would be lost", "--failover DURATION db");
    }

    @Test
    void aLostStandbyNodeIsAWarningUntilItIsBack() {
        var standby = deploy(true).getLease().getStandbyNode();
        messages(90);
        nodes.lose(standby, false);
        assertThat(messages(70)).last().asString().contains("would not fail over", "Bring " + standby + " back");

        nodes.simulation.nodeState(standby, NodeState.NODE_READY);
        assertThat(messages(60)).contains("Resolved: Service db can fail over again");
    }

    @Test
    void theWaitForAFailoverNamesWhatTheStandbyNodeLacks() {
        nodes.standbyNodesFind =
                Optional.of(StandbyCheck.newBuilder().setProblem("no /srv").build());
        nodes.lose(deploy(true).getNodeId(), true);
        nodes.run(20);

        assertThat(problems(Topic.FAILOVER).getFirst().getFix())
                .contains("no /srv")
                .doesNotContain("needs no command");
    }

    @Test
    void aTaskThatDependsOnOneWitnessIsAWarning() {
        var standby = deploy(true).getLease().getStandbyNode();
        nodes.guardsFind = GuardReport.newBuilder().addSilent("node1").build();
        assertThat(messages(70))
                .singleElement()
                .asString()
                .contains("db would be frozen if " + standby + " failed", "no answer from node1");

        nodes.guardsFind = GuardReport.getDefaultInstance();
        assertThat(messages(30)).containsExactly("Resolved: Service db has enough witnesses again");
    }

    @Test
    void oneSilentWitnessOfSeveralIsNone() {
        nodes = new FailoverCluster(3, 2);
        deploy(true);
        nodes.guardsFind = GuardReport.newBuilder().addSilent("node1").build();

        assertThat(messages(150)).noneMatch(text -> text.contains("db"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailoverIsAnnouncedAndReportedOnceAlthoughTheLeaderChanges(boolean local) {
        var old = deploy(local);
        var home = old.getNodeId();
        nodes.lose(home, true);
        assertThat(messages(30))
                .singleElement()
                .asString()
                .contains(home + " is down", "db begins to fail over to ", "unless " + home + " returns")
                .doesNotContain("promote");
        assertThat(status().getProblemsList())
                .noneMatch(problem -> (problem.getWhy() + problem.getFix()).matches(".*(promote|node rm).*"));
        while (nodes.simulation.service("db").getFailoversCount() == 0) {
            assertThat(messages(1)).isEmpty();
            assertThat(problems(Topic.FAILOVER)).noneMatch(Problems::isFailing);
            assertThat(nodes.simulation.now()).isBefore(TaskTimes.created(old).plusSeconds(400));
        }

        plan = new NotifyPlan();
        var failover = nodes.simulation.service("db").getFailovers(0);
        assertThat(messages(20))
                .filteredOn(text -> text.startsWith("Service"))
                .singleElement()
                .asString()
                .contains(
                        "Service db failed over from " + home + " to "
                                + old.getLease().getStandbyNode(),
                        StorageOperations.time(failover.getAt()))
                .contains(
                        local
                                ? List.of(StorageOperations.time(failover.getLostSince()), "muster run")
                                : List.of("frozen"));
        assertThat(problems(Topic.NODE).getFirst().getWhy())
                .contains("is frozen or dead")
                .doesNotContain("may still run", "switched off");
        plan = new NotifyPlan();
        assertThat(messages(20)).isEmpty();

        nodes.simulation
                .control()
                .status()
                .dismiss(DismissProblemRequest.newBuilder().setName("db").build());
        assertThat(messages(20)).isEmpty();
        assertThat(problems(Topic.FAILED_OVER)).isEmpty();
        assertThat(status().getFailovers(0).getPastList()).hasSize(1);
    }

    @Test
    void theWarningAboutAPastFailoverEndsAfterAWeek() {
        nodes.lose(deploy(false).getNodeId(), false);
        nodes.run(60);

        IntFunction<List<HealthProblem>> after = days -> Health.NONE
                .next(nodes.state(), UsageView.NOTHING, nodes.simulation.now().plus(Duration.ofDays(days)))
                .problems();
        assertThat(after.apply(6)).map(HealthProblem::getTopic).contains(Topic.FAILED_OVER);
        assertThat(after.apply(7)).map(HealthProblem::getTopic).doesNotContain(Topic.FAILED_OVER);
    }

    @Test
    void aFailoverThatWaitsSaysWhyAndWhatToDo() {
        var home = nodes.deploy(Specs.labelled(FailoverCluster.local("db"), "muster.failover", "2m"))
                .getNodeId();
        nodes.lose(home, true);

        assertThat(messages(30))
                .anySatisfy(text -> assertThat(text)
                        .contains(
                                "Service db does not fail over.",
                                "more would be lost than the 2 min",
                                "muster volume promote db_data",
                                "--failover DURATION db"));
        assertThat(problems(Topic.FAILOVER)).singleElement().matches(Problems::isFailing);
    }
}
