package dev.muster.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Releases as containers and clients see them. What takes a minute begins in the first step, and is checked last. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(197)
@Tag("group.routes")
class ReleasesIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration AFTER_FIVE_MINUTES = Duration.ofMinutes(8);
    private static final int WORKER = 4;
    private static final String ROUTE = "store.routes.test";
    private static final String PORT = ROUTE + ":8071";
    private static final String PREVIEW = "next.routes.test";

    /** A task's host name is its version. */
    private static final String SITE =
            "server { listen 80; if ($hostname = broken) { return 500 \"broken\\n\"; } return 200 \"$hostname\\n\"; }";

    private static final String STORE = """
        muster stack deploy --detach=false -c - store <<'END'
        services:
          web:
            image: nginx:alpine
            hostname: $VERSION
            ports: ["8071:80"]
            configs: [{source: versioned-site, target: /etc/nginx/conf.d/default.conf}]
            volumes: ["$RECORDS:/records"]
            pre_start:
              - command: sh -c 'echo migrate $VERSION >>/records/hooks; echo table of $VERSION; [ $VERSION != bad ]'
            post_start:
              - command: sh -c 'echo started $VERSION >>/records/hooks'
            pre_stop:
              - command: sh -c 'echo stopping $$(wget -qO- 127.0.0.1) >>/records/hooks'
            deploy:
              replicas: 2
              update_config: {order: start-first, monitor: 1s}
              rollback_config: {monitor: 1s}
              labels: {muster.route: "store.routes.test,tls=off", muster.canary: "$CANARY,preview=next.routes.test"}
        configs: {versioned-site: {external: true}}
        END""";

    private static final String WIKI = """
        services:
          web:
            image: nginx:alpine
            hostname: $EDITION-%d
            ports: ["8072:80"]
            configs: [{source: versioned-site, target: /etc/nginx/conf.d/default.conf}]
        configs: {versioned-site: {external: true}}""";

    /** Docker's client passes the labels on. The last two services want the same port of node-3. */
    private static final String OTHERS = """
        set -e
        create() { docker service create -d --init --mount type=bind,source=$RECORDS,target=/records --name "$@"; }
        create minutely --mode replicated-job -l 'muster.schedule=* * * * *' busybox sh -c 'date +%s >>/records/runs'
        create invoices --mode replicated-job -l 'muster.schedule=30 2 29 2 *' -l muster.schedule.options=zone=Europe/Berlin \\
            --restart-condition none busybox sh -c 'echo run >>/records/invoices; cat /records/figures'
        touch $RECORDS/load
        create busy --limit-cpu 0.05 -l muster.autoscale=max=2,cpu=0.02 --constraint node.role==manager \\
            busybox sh -c '/bin/sleep 7001 & while [ -e /records/load ]; do :; done; wait'
        create site -p 8073:80 --with-registry-auth -l muster.follow=10s myregistry.com/site:live
        docker node update --label-add pool=a node-4
        create spread --replicas 2 --constraint node.labels.pool==a --update-monitor 1s busybox sleep 7002
        for priority in 1 2; do
            create rank-$priority -l muster.priority=$priority -p mode=host,published=8074,target=80 \\
                --constraint node.labels.pool==a --constraint node.hostname==node-3 busybox sleep 710$priority
        done""";

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final Outside outside;

    ReleasesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.outside = new Outside(cluster);
    }

    @AfterAll
    void stopServers() {
        outside.close();
    }

    @Test
    @Order(1)
    void aMigrationRunsOnceBeforeTheTasks() {
        type("printf %s '" + SITE + "' | docker config create versioned-site -");
        type("echo " + outside.receiverUrl() + " | docker secret create chat - && muster swarm update --notify chat");
        type("muster dashboard");
        outside.tag("library/nginx:alpine", "site:live");
        type("RECORDS=" + cluster.asSystemPath(Path.of(outside.directory())) + "\n" + OTHERS);

        deploy("v1", "tasks=1").ok();

        assertThat(takeHooks()).containsExactly("migrate v1", "started v1", "started v1");
        awaitVersion("v1");
    }

    @Test
    @Order(2)
    void aFailedMigrationStopsNoTaskAndIsReported() {
        Run failed = deploy("bad", "tasks=1");

        assertThat(failed.exit()).as("%s", failed).isEqualTo(1);
        assertThat(failed.out() + failed.err()).contains("table of bad");
        awaitNotifications("store_web", 1);
        assertThat(takeHooks()).containsExactly("migrate bad");
        assertThat(outside.get(WORKER, ROUTE, 10)).containsOnly("v1");
    }

    /** The canary is one of three tasks, so an even share would be 100 requests. */
    @Test
    @Order(3)
    void aCanaryGetsItsShareUntilItIsPromoted() {
        try (var client = outside.client(2, ROUTE)) {
            deploy("v2", "tasks=1,traffic=10%").ok();

            awaitAnswer(PREVIEW, "v2");
            for (String way : List.of(ROUTE, PORT)) {
                Eventually.within(
                        SOON,
                        () -> assertThat(Collections.frequency(outside.get(WORKER, way, 300), "v2"))
                                .as(way)
                                .isBetween(15, 45));
            }
            assertThat(takeHooks()).containsExactly("migrate v2", "started v2");

            type("muster service promote store_web");

            awaitVersion("v2");
            awaitHooks("started v2", "stopping v1", "stopping v1");
            assertThat(client.out().lines()).isNotEmpty().isSubsetOf("v1", "v2");
        }
        awaitNotifications("store_web", 2);
    }

    @Test
    @Order(4)
    void blueGreenSwitchesAllClientsAndBackToTheSameContainers() {
        try (var client = outside.client(2, ROUTE)) {
            deploy("v3", "tasks=all,traffic=0%,keep=15m").ok();
            awaitAnswer(PREVIEW, "v3");
            assertThat(outside.get(WORKER, PORT, 20)).containsOnly("v2");
            assertThat(client.out().lines()).containsOnly("v2");

            type("muster service promote -d store_web");
            awaitVersion("v3");
            type("docker service rollback -d store_web");
            awaitVersion("v2");

            awaitHooks("migrate v3", "started v3", "started v3", "stopping v3", "stopping v3");
            assertThat(client.out().lines()).isSubsetOf("v2", "v3");
        }
    }

    @Test
    @Order(5)
    void aCanaryThatAnswersWithErrorsIsRolledBack() {
        deploy("broken", "tasks=1,traffic=50%").ok();

        Eventually.within(SOON, () -> {
            outside.get(WORKER, ROUTE, 100);
            assertThat(type("docker service inspect -f '{{.UpdateStatus.State}}' store_web"))
                    .startsWith("rollback");
        });

        awaitVersion("v2");
        // The rollback by hand was reported too, if it came before its deploy had succeeded.
        Eventually.within(
                SOON,
                () -> assertThat(outside.notifications("the canaries failed")).hasSize(1));
    }

    @Test
    @Order(6)
    void aServiceFollowsItsTagAndAStackItsRepository() {
        awaitImage("alpine");
        outside.tag("library/nginx:latest", "site:live");
        outside.commit(WIKI.formatted(1));
        String webhook = type("muster stack follow --git " + outside.repositoryUrl()
                        + " -c stack.yml --env EDITION=wiki wiki")
                .replaceFirst("(?s).*Webhook: ", "");
        awaitAnswer("wiki:8072", "wiki-1");

        String commit = outside.commit(WIKI.formatted(2));
        outside.type("curl -sSfk -m 30 --json {} " + webhook);

        awaitAnswer("wiki:8072", "wiki-2");
        assertThat(type("muster stack ls")).contains(commit);
        awaitImage("latest");
    }

    @Test
    @Order(7)
    void aNewNodeGetsTheTaskWithPriorityAndItsShareOfTheOthers() {
        awaitSleepers(7002, 0, 0, 0, 2);

        type("docker node update --label-add pool=a node-3 && muster service rebalance spread");

        awaitSleepers(7002, 0, 0, 1, 1);
        awaitSleepers(7102, 0, 0, 1, 0);
        assertThat(sleepers(7101)).containsOnly(0);
    }

    @Test
    @Order(8)
    void aJobRunsOnItsScheduleAndOnRequest() {
        assertThat(cluster.type(1, "muster service run invoices").exit()).isEqualTo(1);
        awaitNotifications("invoices", 1);
        outside.type("touch figures");
        type("muster service run invoices");
        awaitNotifications("invoices", 2);
        assertThat(outside.type("cat invoices")).hasSize(2);

        Eventually.within(SOON, () -> assertThat(outside.type("cat runs")).isNotEmpty());
        assertThat(outside.type("cat runs"))
                .map(seconds -> Long.parseLong(seconds) / 60)
                .doesNotHaveDuplicates();
    }

    @Test
    @Order(9)
    void aBusyServiceGrowsAndEachAutomaticActIsAnEvent() {
        Eventually.within(SOON, () -> assertThat(busyTasks()).isEqualTo(2));
        outside.type("rm load");

        assertThat(
                        type(
                                "docker events --since 1h --until $(($(date +%s) + 1)) --format '{{.Action}} {{.Actor.Attributes.name}} {{.Actor.Attributes.reason}}'"))
                .contains(
                        "autoscale busy 1 → 2 tasks: ",
                        "run_job minutely run 1 is due",
                        "rollback_service store_web",
                        "follow_tag site",
                        "deploy_commit wiki");
    }

    @Test
    @Order(10)
    void aLostNodeIsReportedAndGetsTasksBackWhileAnIdleServiceShrinks() {
        type("docker service update -d --label-add muster.rebalance=true spread");
        cluster.host("poweroff", WORKER);
        awaitNotifications("Node node-4", 1);
        cluster.restart(swarm.leader(1), "");
        cluster.host("start", WORKER);
        awaitSleepers(7002, 0, 0, 2, 0);

        Eventually.within(AFTER_FIVE_MINUTES, () -> {
            assertThat(sleepers(7002)).containsExactly(0, 0, 1, 1);
            assertThat(busyTasks()).isEqualTo(1);
        });
        assertThat(outside.notifications("Node node-4")).hasSize(2);
    }

    @Test
    @Order(11)
    void removingAStackEndsItsFollowing() {
        type("muster swarm update --notify '' && muster stack rm wiki store");
        type("docker node update --label-rm pool node-3 && docker node update --label-rm pool node-4");

        assertThat(type("muster stack ls")).doesNotContain("wiki");
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    private Run deploy(String version, String canary) {
        return cluster.type(
                1,
                "VERSION=%s CANARY=%s RECORDS=%s %s"
                        .formatted(version, canary, cluster.asSystemPath(Path.of(outside.directory())), STORE));
    }

    /** What the hooks have written since the last call. */
    private List<String> takeHooks() {
        return outside.type("cat hooks && rm hooks");
    }

    private void awaitHooks(String... lines) {
        Eventually.within(SOON, () -> assertThat(outside.type("cat hooks")).hasSizeGreaterThanOrEqualTo(lines.length));
        assertThat(takeHooks()).containsExactlyInAnyOrder(lines);
    }

    private void awaitVersion(String version) {
        awaitAnswer(ROUTE, version);
        awaitAnswer(PORT, version);
    }

    private void awaitAnswer(String nameAndPort, String answer) {
        for (int host : List.of(2, WORKER)) {
            Eventually.within(
                    SOON, () -> assertThat(outside.get(host, nameAndPort, 20)).containsOnly(answer));
        }
    }

    private void awaitImage(String tag) {
        Eventually.within(
                SOON,
                () -> assertThat(outside.get(WORKER, "site:8073", 1).getFirst()).contains("Image: " + tag));
    }

    private void awaitNotifications(String subject, int count) {
        Eventually.within(SOON, () -> assertThat(outside.notifications(subject)).hasSizeGreaterThanOrEqualTo(count));
        assertThat(outside.notifications(subject)).hasSize(count);
    }

    /** For each host, how many processes sleep for that long. */
    private List<Integer> sleepers(int seconds) {
        return Stream.of(1, 2, 3, WORKER)
                .map(host -> swarm.processes(host, "-fx '(/bin/)?sleep " + seconds + "'")
                        .size())
                .toList();
    }

    private void awaitSleepers(int seconds, Integer... onEachHost) {
        Eventually.within(SOON, () -> assertThat(sleepers(seconds)).containsExactly(onEachHost));
    }

    private int busyTasks() {
        return sleepers(7001).stream().mapToInt(count -> count).sum();
    }
}
