package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.ReturnMigrationRequest;
import dev.muster.api.RunMigrationRequest;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.SetRegistryLoginResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.MigrationCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.console.Console.Terminal;
import dev.muster.rpc.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrateCommandsTest {
    private static final String DOCS = "groups {name: 'docs' plan_id: 'd1' services {annotations {name: 'docs_web'}}}";
    private static final String CACHE =
            "groups {name: 'cache' services {annotations {name: 'redis'}} blockers: 'redis uses\\nrexray'}";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @TempDir
    private Path directory;

    /** The answers for one group that has moved as soon as it is asked to. */
    static void answer(FakeDaemon daemon) {
        var moved = migrations("migrations {id: 'docs' step: MOVED services {spec {annotations {name: 'docs_web'}}}}");
        daemon.on(NodeCalls.planMigration(), "has_cluster: true " + DOCS)
                .on(NodeCalls.runMigration(), moved)
                .on(MigrationCalls.list(), moved)
                .on(MigrationCalls.back(), moved)
                .on(MigrationCalls.finish(), moved);
    }

    @BeforeEach
    void start() {
        answer(daemon);
        daemon.on(ControlCalls.listRegistryLogins(), "");
    }

    private static MigrationsResponse migrations(String text) {
        return message(text, MigrationsResponse.class);
    }

    private void plan(String text) {
        daemon.on(NodeCalls.planMigration(), text);
    }

    /** The states of the group docs, one for each poll. An empty one stands for an election. */
    private void steps(String... states) {
        var left = new ArrayDeque<>(List.of(states));
        daemon.raw(MigrationCalls.list(), _ -> {
            String state = left.remove();
            return state.isEmpty()
                    ? FakeDaemon.refusal(503, "unavailable", "no leader")
                    : FakeDaemon.ok(migrations("migrations {id: 'docs' " + state + "}"));
        });
    }

    private <Q extends com.google.protobuf.MessageLite> List<Q> all(Call<Q, ?> call) {
        return daemon.requests().stream()
                .filter(request -> request.path().equals(call.path()))
                .map(request -> request.read(call.requests()))
                .toList();
    }

    private Run runAtHome(String line, String input) {
        var environment = Map.of(
                "MUSTER_HOST",
                daemon.host(),
                "DOCKER_HOST",
                daemon.host(),
                "DOCKER_CONFIG",
                directory.toString(),
                "PATH",
                directory.toString());
        return Run.of(List.of(line.split(" ", -1)), input, environment, directory, Terminal.NONE);
    }

    @Test
    void aPlanShowsEachSwitchAndFailsIfAGroupIsBlocked() {
        plan(
                "has_cluster: true missing_hosts {hostname: 'b' address: '10.0.0.2'} missing_hosts {hostname: 'c' address: '0.0.0.0'}"
                        + CACHE + DOCS + """
                groups {name: 'old' step: MOVED}
                groups {name: 'shop' services {annotations {name: 'shop_db'}} pause_reasons: 'shop_db has a volume'
                  volumes {name: 'data' hosts: 'a' bytes: 41000000000 needs_copy: true} volumes {name: 'logs' hosts: 'a'}}
                """);

        Run run = daemon.run("migrate plan");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out().lines())
                .containsSubsequence(
                        "GROUP     SERVICES   VOLUMES             SWITCH",
                        "cache     1          0                   blocked",
                        "docs      1          0                   without a pause",
                        "old       0          0                   moved to Muster",
                        "shop      1          2 (at least 41GB)   with a pause: shop_db has a volume",
                        "  Volume: data (41GB) on a needs a copy, because Muster's volumes are on another file system",
                        "  muster node add --open-firewall --listen-addr 0.0.0.0:2477 root@10.0.0.2 root@c");
        assertThat(run.out()).containsPattern("Blocked: redis uses.+rexray").doesNotContain("swarm init", "one group");
    }

    @Test
    void withoutAClusterAPlanSaysHowToCreateOneAndARunDoesNotStart() {
        plan("groups {name: 'all' services {} services {}}");

        Run plan = daemon.run("migrate plan");

        assertThat(plan.status()).isZero();
        assertThat(plan.out())
                .contains(
                        "the whole swarm is one group",
                        "muster swarm init --listen-addr 0.0.0.0:2477 --data-path-port 4889");
        assertThat(daemon.run("migrate run --yes").err()).contains("create the cluster first");
    }

    @Test
    void aRunPrintsEachStepOnceAndOutlastsAnElection() throws IOException {
        Files.write(directory.resolve("key"), new byte[] {0, -1, 10});
        steps("step: STARTING waiting: 'docs_web'", "", "step: STARTING waiting: 'docs_web'", "step: MOVED");

        Run run = runAtHome("migrate run --secret key=key", "y\n");

        assertThat(run.status()).isZero();
        assertThat(run.out())
                .contains(
                        "docs: starting in Muster\ndocs: starting in Muster, waiting: docs_web\ndocs: moved to Muster\nMoved: docs.");
        assertThat(daemon.sent(NodeCalls.planMigration()).getGivenSecretsList()).containsExactly("key");
        assertThat(daemon.sent(NodeCalls.runMigration()))
                .isEqualTo(RunMigrationRequest.newBuilder()
                        .putPlanIds("docs", "d1")
                        .putSecrets("key", ByteString.copyFrom(new byte[] {0, -1, 10}))
                        .build());
    }

    @Test
    void aRunLeavesOutBlockedGroupsAndFails() {
        plan("has_cluster: true " + CACHE + DOCS);

        Run run = daemon.run("migrate run --yes");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("Blocked, and still in the swarm: cache\n");
        assertThat(daemon.sent(NodeCalls.runMigration()).getPlanIdsMap()).containsOnlyKeys("docs");
    }

    @Test
    void nothingStartsWithoutConsentOrWithABlockedOrUnknownName() {
        plan("has_cluster: true " + CACHE + DOCS);
        assertThat(daemon.run("migrate run docs", "n\n").err()).contains("cancelled");
        assertThat(daemon.run("migrate run -y docs cache").err()).contains("blocked");
        assertThat(daemon.run("migrate run -y docs shop").err())
                .contains("there is no group shop. The groups are: cache, docs");
        plan("has_cluster: true blockers: 'b is down'" + DOCS);
        assertThat(daemon.run("migrate run -y").err()).contains("blocked");

        assertThat(all(NodeCalls.runMigration())).isEmpty();
    }

    @Test
    void aRepeatedRunOnlyWatches() {
        plan("has_cluster: true groups {name: 'docs' step: QUEUED}");
        assertThat(daemon.run("migrate run").out()).startsWith("docs: moved to Muster\n");
        plan("has_cluster: true groups {name: 'docs' step: MOVED}");
        assertThat(daemon.run("migrate run")).isEqualTo(new Run(0, "Already moved: docs\n", ""));

        assertThat(all(NodeCalls.runMigration())).isEmpty();
    }

    @Test
    void aRunThatCannotWatchSaysThatTheMoveContinues() {
        daemon.refuse(MigrationCalls.list(), 403, "permission_denied", "revoked");

        assertThat(daemon.run("migrate run -y").err()).contains("revoked\nThe operation continues");
    }

    @Test
    void aGroupThatHasGoneBackFailsTheRun() {
        steps("step: RETURNED failure: 'not ready\\nits log'");

        Run run = daemon.run("migrate run -y");

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("docs is in the swarm: not ready\n  its log\n");
    }

    @Test
    void aLoginIsStoredAfterTheQuestionAndThePlanIdIsTheOneThatTheUserSaw() throws IOException {
        Files.writeString(
                directory.resolve("config.json"),
                "{\"auths\":{\"r.com\":{\"auth\":\"YTpi\"},\"unused.com\":{\"auth\":\"YTpi\"}}}");
        plan("has_cluster: true groups {name: 'docs' plan_id: 'd1' images {name: 'r.com/app:1'}}");
        daemon.answer(ControlCalls.setRegistryLogin(), _ -> {
            plan("has_cluster: true groups {name: 'docs' plan_id: 'd2' images {name: 'r.com/app:1' pullable: true}}");
            return SetRegistryLoginResponse.getDefaultInstance();
        });

        assertThat(runAtHome("migrate run", "n\n").out())
                .contains("store your `docker login` for r.com in the cluster?");
        assertThat(runAtHome("migrate run", "y\n").status()).isZero();

        assertThat(daemon.sent(ControlCalls.setRegistryLogin()))
                .isEqualTo(message("name: 'r.com' username: 'a' password: 'b'", SetRegistryLoginRequest.class));
        assertThat(daemon.sent(NodeCalls.runMigration()).getPlanIdsMap()).containsExactly(Map.entry("docs", "d1"));
    }

    @Test
    void anImageIsSavedFromDockersOwnSocketAndOnlyIfItsTagIsTheOneThatRuns() throws IOException {
        Path docker = Files.writeString(directory.resolve("docker"), """
                #!/bin/sh
                case "$*" in
                save*) echo "$DOCKER_HOST $*" >&2; exit 1 ;;
                *moved*) echo one; echo other ;;
                *) echo one; echo one ;;
                esac
                """);
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        daemon.on(ImageCalls.findLayers(), "");

        plan("has_cluster: true groups {name: 'docs' images {name: 'moved:1@sha256:" + "0".repeat(64) + "'}}");
        assertThat(runAtHome("migrate run -y", "").err())
                .contains("ssh HOST docker save moved:1 | muster image share --input -");
        plan("has_cluster: true groups {name: 'docs' images {name: 'app:1'}}");
        assertThat(runAtHome("migrate run -y", "").err()).contains("unix:///var/run/docker.sock save app:1");

        assertThat(all(NodeCalls.runMigration())).isEmpty();
    }

    @Test
    void goingBackAsksFirstAndWaitsUntilTheGroupHasLeft() {
        steps(
                "step: MOVED back_requested: true",
                "step: RETURNED",
                "step: MOVED back_requested: true failure: 'b is down'");

        assertThat(daemon.run("migrate back", "n\n").status()).isEqualTo(1);
        assertThat(all(MigrationCalls.back())).allMatch(ReturnMigrationRequest::getDryRun);
        assertThat(daemon.run("migrate back", "y\n").out()).contains("docs: in the swarm\n");
        assertThat(all(MigrationCalls.back()).getLast())
                .isEqualTo(message("groups: 'docs'", ReturnMigrationRequest.class));
        assertThat(daemon.run("migrate back -y").err()).contains("docs is in Muster: b is down");
        daemon.on(MigrationCalls.back(), migrations("migrations {id: 'docs' step: RETURNED failure: 'late'}"));
        assertThat(daemon.run("migrate back docs").out()).startsWith("Nothing has to go back");
        assertThat(all(MigrationCalls.back()).getLast().getDryRun())
                .as("the failure is dismissed")
                .isFalse();
    }

    @Test
    void goingBackStopsWaitingForALostHostAfterTheTimeout() {
        steps("step: RETURNING_VOLUMES waiting: 'node b is down' timeout {seconds: 60} since {seconds: 1}");

        Run run = daemon.run("migrate back -y");

        assertThat(run.status()).isOne();
        assertThat(run.err()).contains("docs has waited for 1 min", "node b is down. The cluster keeps trying");
    }

    @Test
    void adviceForTheRealDockerIsNotTurnedIntoACommandOfMuster() {
        daemon.refuse(MigrationCalls.back(), 400, "failed_precondition", "run `docker volume rm data` there");

        assertThat(daemon.run("migrate back").err()).contains("`docker volume rm data`");
    }

    @Test
    void finishingSaysWhatItRemovesBeforeItAsks() {
        assertThat(daemon.run("migrate finish", "\n").out())
                .contains("removed from Docker Swarm unless noted below: docs_web", "cannot be undone");
        assertThat(all(MigrationCalls.finish())).allMatch(FinishMigrationRequest::getDryRun);
        assertThat(daemon.run("migrate finish", "y\n").out()).contains("muster-docker");
        assertThat(all(MigrationCalls.finish()).getLast().getDryRun()).isFalse();
    }

    @Test
    void theStatusFailsForAFailureOrAWarning() {
        steps(
                "step: STARTING since {seconds: 1} waiting: 'docs_web'",
                "step: MOVED warning: 'docs_web runs'",
                "step: RETURNED failure: 'late'");

        Run waiting = daemon.run("migrate status");

        assertThat(waiting.status()).isZero();
        assertThat(waiting.out()).containsPattern("docs +starting in Muster .* ago\n\ndocs is waiting: docs_web\n");
        assertThat(daemon.run("migrate status").status()).isEqualTo(1);
        assertThat(daemon.run("migrate status").status()).isEqualTo(1);
    }
}
