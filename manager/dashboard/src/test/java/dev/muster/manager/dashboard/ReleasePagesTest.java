package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.muster.api.CanaryCounts;
import dev.muster.api.FollowedStack;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.GitSource;
import dev.muster.api.Ids;
import dev.muster.api.NodeState;
import dev.muster.api.NodeUsage;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.RestartPolicy;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.image.ImageBuilds;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.logs.LogSearch;
import dev.muster.manager.dashboard.view.logs.LogsView;
import dev.muster.manager.dashboard.view.service.ServiceHead;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Pages and their forms, on states that the real loops produce. */
class ReleasePagesTest extends PagesScenario {
    @Test
    void canariesAreComparedAndOnlyThoseThatWereShownArePromoted() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=all,traffic=5%,keep=15m"));
        update("v2");
        String outdated = web();
        update("v3");
        var counted = cluster.service("web").toBuilder();
        counted.getCanaryBuilder()
                .setCountedAt(Timestamps.of(cluster.now()))
                .getCountsBuilder()
                .setRequests(200)
                .setErrors(3)
                .setStableRequests(3800);
        cluster.replace(counted.build());
        String shown = web();
        assertThat(shown)
                .contains(
                        "web is waiting for promotion.", "v3, rev 3", "v1, rev 1", ">95%<", "the service has no route");
        assertThat(tasks()).containsPattern("(?s)\\(canary\\).*\\(canary\\).*v1, revision 1");
        assertThat(page("")).contains("2 of 2 canaries running");
        assertThatThrownBy(() -> press(outdated, "promote-service")).hasMessageContaining("updated again");

        press(shown, "promote-service");
        assertThat(web()).contains("web is healthy.");
        assertThat(releases()).contains("Promoted, by ann");
        assertThat(tasks()).contains("(standby)", "kept for a rollback");
    }

    @Test
    void aFailingCanaryIsAProblemAndItsMainButtonRollsBack() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "errors=10%", "muster.route", "a.test,tls=off"));
        update("v2");
        cluster.canaryCounts =
                CanaryCounts.newBuilder().setRequests(4).setErrors(4).build();
        cluster.run(Duration.ofSeconds(10));

        assertThat(web())
                .contains("The canary fails 4 of 4 requests. A promotion gives", "Promote anyway")
                .containsPattern("primary[^>]*>\\s*Roll back to")
                .doesNotContainIgnoringCase("waiting for promotion");
        assertThat(page("")).contains("web has a failing canary", "In web, the canary fails 4 of 4 requests.");
        assertThat(control.status().get(GetHealthRequest.getDefaultInstance()).toString())
                .contains("muster service rollback web");
    }

    @Test
    void anAutomaticRollbackIsShownWithItsReason() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=1"));
        update("bad");
        assertThat(releases())
                .contains(
                        "Rolled back (automatic): failure",
                        "A new task failed",
                        "An automatic rollback returned to it.");
        assertThat(web()).contains("Revision 2 has failed: a new task failed").doesNotContain("Promote…");
    }

    @Test
    void aChangeOfTheTrialsStatusDoesNotRefuseARollback() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=1"));
        var change = UpdateServiceRequest.newBuilder()
                .setId("web")
                .setVersion(cluster.service("web").getMeta().getVersion())
                .setSpec(Specs.image(cluster.service("web").getSpec().toBuilder(), "v2"));
        control.services().update(change.build());
        String shown = web();
        cluster.run(Duration.ofSeconds(30));
        String plan = plan(shown, "back", "rollback");
        assertThat(plan).contains("The canaries are removed. No task restarts.");
        press(plan, "rollback");
        assertThat(web()).contains("web is healthy.").doesNotContain("Promote…");
    }

    @Test
    void aRollbacksDialogSaysWhatIsGoneAndOffersTodaysContent() throws IOException {
        create(ImageBuilds.withId(Specs.replicated("web", 1).build(), Optional.of("sha256:1")).toBuilder(), Map.of());
        cluster.update("web", spec -> ImageBuilds.withId(spec.build(), Optional.of("sha256:2")).toBuilder());
        cluster.run(Duration.ofSeconds(30));

        String plan = plan(web(), "back", "rollback");

        assertThat(plan)
                .contains("has been replaced by another build", "Roll back with today", "--current-content web");
        press(plan, "rollback");
        assertThat(cluster.service("web").getRevision()).isEqualTo(1);
    }

    @Test
    void aRespondersRollbackShowsItsPlanWithoutHiddenValues() throws IOException {
        var first =
                Specs.replicated("web", 2).setRollback(UpdateConfig.newBuilder().setParallelism(2));
        first.getTaskBuilder().getContainerBuilder().addEnv("WORD=hunter2");
        create(first, Map.of());
        cluster.update("web", spec -> {
            spec.getAnnotationsBuilder().putLabels("guard", "on");
            spec.getTaskBuilder().getContainerBuilder().clearEnv();
            return spec;
        });
        cluster.run(Duration.ofSeconds(60));
        role = UserRole.RESPONDER;
        String plan = plan(releases(), "to1", "rollback");
        assertThat(plan)
                .contains(
                        "Roll web back to revision 1?",
                        "Service label guard",
                        "<del>on</del>",
                        "WORD",
                        "2 tasks restart, all at once")
                .doesNotContain("hunter2");
        assertThatThrownBy(() -> press(plan.replaceFirst("(name=\"planned\" value=\")", "$1x"), "rollback"))
                .hasMessageContaining("The plan is out of date");
        press(plan, "rollback");
        assertThat(cluster.service("web").getSpec().getAnnotations().getLabelsMap())
                .isEmpty();
    }

    @Test
    void anotherTryIsNotCalledARollback() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=1"));
        update("bad");
        String plan = plan(releases(), "to2", "rollback");
        assertThat(plan)
                .contains("Try revision 2 of web again as a canary?", ">Try again<")
                .doesNotContain("Roll");
        press(plan, "rollback");
        assertThat(cluster.service("web").getLatestRevision()).isEqualTo(3);
    }

    @Test
    void aStepThatOutlivesItsRollbackIsShown() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=1", "muster.route", "a.test,tls=off"));
        cluster.update("web", spec -> {
            Specs.addPreStart(spec).addCommand("migrate");
            return spec;
        });
        cluster.run(Duration.ofSeconds(30));
        assertThat(web())
                .contains(
                        "New tasks wait for it. It times out after 10 min.",
                        "/logs?task=",
                        "not counted yet",
                        "The update is starting the canaries; it waits for pre_start.")
                .doesNotContain("no requests");
        String plan = plan(web(), "back", "rollback");
        assertThat(plan).contains("A pre_start step that has started is not stopped");
        press(plan, "rollback");
        assertThat(web())
                .contains("pre_start of revision 2 has been running for", "The service has left that revision");
        cluster.run(Duration.ofMinutes(10));
        assertThat(web()).doesNotContain("has been running for");
    }

    @Test
    void aRestartSaysThatCanariesComeFirst() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=1"));
        assertThat(plan(web(), "restart", "restart")).contains("No task restarts before the canaries are promoted.");
    }

    @Test
    void thePagesOfAFollowedStackSayThatACommitUndoesChanges() throws IOException {
        create(Specs.replicated("web", 1), Map.of("com.docker.stack.namespace", "shop"));
        var followed = FollowedStack.newBuilder()
                .setId("shop")
                .setSource(GitSource.newBuilder().setUrl("https://git.test/shop"));
        cluster.put(followed.build());
        assertThat(List.of(web(), page("services/web/change"), page("stacks/shop/deploy")))
                .allSatisfy(page -> assertThat(page)
                        .contains("href=\"/stacks/shop#unfollow\"")
                        .doesNotContain("for a change that lasts", "muster stack unfollow"));
        assertThat(page("stacks/shop")).contains("It stops following its repository.", "1 task stops");
    }

    @Test
    void autoscalingShowsThePresentLoadInTheUnitOfItsAim() {
        create(Specs.replicated("web", 1), Map.of("muster.autoscale", "min=1,max=4,cpu=0.5"));
        cluster.run(Duration.ofSeconds(30));
        var task = cluster.state()
                .tasksByService(cluster.service("web").getId())
                .iterator()
                .next();
        var nodes = Map.of(
                task.getNodeId(),
                NodeUsage.newBuilder()
                        .addTasks(Ids.number(task.getId()))
                        .addTaskCpuPercent(42)
                        .addTaskMemoryKib(1)
                        .build());
        var model = PageModel.of(cluster.state(), new UsageView(nodes, nodes, Map.of()), cluster.now());
        assertThat(ServiceHead.of(model, cluster.service("web"))
                        .automation()
                        .facts()
                        .toString())
                .contains("0.42 cores for each");
    }

    @Test
    void aCanaryWithoutANodeIsTrouble() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.canary", "tasks=1"));
        cluster.update("web", spec -> Specs.constrained(Specs.image(spec, "v2"), "node.labels.a==b"));
        cluster.run(Duration.ofSeconds(30));
        assertThat(page("")).contains("web cannot start new tasks", "A canary task waits");
    }

    @Test
    void anIdleJobIsHealthyUnlessItsLastRunFailed() throws IOException {
        var job = Specs.image(Specs.service("web"), "bad").setReplicatedJob(ReplicatedJobMode.getDefaultInstance());
        job.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        create(job, Map.of("muster.schedule", "30 2 * * *"));
        assertThat(web()).contains("web is scheduled.", "02:30:00\u00a0UTC, in 2 h");
        assertThat(page("")).contains("All services are healthy.");

        press(web(), "run-job");
        assertThat(page("")).contains("web has failed");
        assertThat(web()).contains("Run 1 failed on node1");

        update("brief");
        press(web(), "run-job");
        assertThat(web()).contains("web is scheduled.").containsPattern("(?s)Run . complete.*Run . failed");
    }

    @Test
    void eachRunLeadsToItsLogsOrSaysWhyNot() throws IOException {
        var job = Specs.image(Specs.service("web"), "bad").setReplicatedJob(ReplicatedJobMode.getDefaultInstance());
        job.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.Condition.NONE);
        create(job, Map.of("muster.schedule", "30 2 * * *"));
        press(web(), "run-job");
        String failed = cluster.tasks("web").getFirst().getId();
        update("brief");
        for (int run = 2; run <= 7; run++) {
            press(web(), "run-job");
        }

        assertThat(web())
                .contains("/services/web/logs?task=web.run-1", "/task/" + failed + "/last-line", "web.run-3")
                .containsOnlyOnce("Not kept")
                .doesNotContain("web.run-2");
        var search = LogSearch.of(name -> name.equals("task") ? List.of("web.run-1") : List.of());
        var model = PageModel.of(cluster.state(), new UsageView(Map.of(), Map.of(), Map.of()), cluster.now());
        assertThat(LogsView.of(model, "web", search, new Query(new TreeMap<>())).lines())
                .endsWith("500&task=" + failed);

        cluster.nodeState("node1", NodeState.NODE_DOWN);
        assertThat(web()).contains("node1 is down").doesNotContain("web.run-", "/last-line");
    }

    @Test
    void aRunningHookIsNoTroubleAndAFailedOneIs() throws IOException {
        var spec = Specs.replicated("web", 1);
        Specs.addPreStart(spec).addCommand("migrate");
        create(spec, Map.of());
        assertThat(web()).contains("web is waiting for pre_start.");
        assertThat(tasks()).contains("pre_start, step 1");
        assertThat(releases()).contains("Hooks");

        cluster.run(Duration.ofMinutes(11));
        assertThat(page("")).containsPattern("Its pre_start.* has failed");
    }

    @Test
    void anAutoscaledServiceShowsItsRangeAndIsRebalanced() throws IOException {
        create(Specs.replicated("web", 2), Map.of("muster.autoscale", "min=2,max=10,cpu=0.5"));
        assertThat(web()).contains("2 to 10 tasks, target 0.5 cores for each").doesNotContain("Scale…", "Rebalance…");
        cluster.put(Specs.node("node2").build());
        press(web(), "rebalance");
        assertThat(web()).contains("1 task moved");
    }

    @Test
    void aFollowedStackShowsItsErrorAndNothingConfidential() throws IOException {
        create(Specs.replicated("web", 1), Map.of("com.docker.stack.namespace", "shop"));
        cluster.put(TextFormat.parse("""
            id: 'shop' webhook_token: 'swordfish' source { variables { key: 'A' value: 'swordfish' } }
            deployed { commit: 'abc123' } failure { error: 'the file is wrong' detail: 'a quotation' }""", FollowedStack.class));
        for (String path : List.of("", "stacks", "stacks/shop")) {
            assertThat(page(path))
                    .as(path)
                    .contains("cannot follow its repository")
                    .doesNotContain("swordfish");
        }
        assertThat(page("stacks/shop")).contains("abc123", "a quotation");
        role = UserRole.DEPLOYER;
        assertThat(page("stacks/shop")).contains("the file is wrong").doesNotContain("a quotation");
    }
}
