package dev.muster.manager.dashboard.view.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.BackupTarget;
import dev.muster.api.DeployRecord;
import dev.muster.api.Ids;
import dev.muster.api.NodeState;
import dev.muster.api.NodeUsage;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ServiceTraffic;
import dev.muster.api.StackSpec;
import dev.muster.api.StorageFailure;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.Volume;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.storage.BackupStatus;
import dev.muster.manager.storage.FilledVolumes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StackViewTest {
    private final Simulation cluster = new Simulation(1);

    StackViewTest() {
        cluster.nodes(2);
        cluster.agents().image("bad", new Behaviour.FailsToStart());
    }

    private static ServiceSpec.Builder web(String image) {
        var spec = Specs.image(Specs.replicated("shop_web", 1), image);
        spec.getUpdateBuilder().setFailureAction(UpdateConfig.FailureAction.ROLLBACK);
        return spec;
    }

    private void deploy(ServiceSpec.Builder spec) {
        cluster.control()
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(StackSpec.newBuilder().setNamespace("shop").addServices(spec))
                        .build());
        cluster.run(Duration.ofMinutes(1));
    }

    private PageModel model(Map<String, ServiceTraffic> traffic) {
        return PageModel.of(cluster.state(), new UsageView(Map.of(), Map.of(), traffic), cluster.now());
    }

    private StackView view() {
        return StackView.of(model(Map.of()), "shop", false).orElseThrow();
    }

    @Test
    void aTaskThatWasLostWithItsNodeDoesNotHideWhatTheOthersUse() {
        deploy(web("v1"));
        var lost = cluster.tasks("shop_web").getFirst();
        cluster.nodeState(lost.getNodeId(), NodeState.NODE_DOWN);
        cluster.run(Duration.ofMinutes(1));
        var running = cluster.state().tasksByService(lost.getServiceId()).stream()
                .filter(TaskStates::runs)
                .findFirst()
                .orElseThrow();
        assertThat(cluster.state().task(lost.getId())).get().matches(TaskStates::up);
        var report = NodeUsage.newBuilder()
                .addTasks(Ids.number(running.getId()))
                .addTaskCpuPercent(25)
                .addTaskMemoryKib(2048)
                .build();
        var usage = new UsageView(Map.of(), Map.of(running.getNodeId(), report), Map.of());
        var model = PageModel.of(cluster.state(), usage, cluster.now());
        assertThat(StackService.of(model, model.services().getFirst()).cores()).isEqualTo("0.25");
    }

    @Test
    void onlyDeploysThatHaveSucceededAreOfferedForARollback() {
        deploy(web("v1"));
        assertThat(view().deploys().targets()).isEmpty();
        deploy(web("bad"));
        assertThat(view().deploys().current()).isEqualTo(1);
        assertThat(view().summary().mark()).isEqualTo(Mark.WARN);
        deploy(web("v2"));

        var deploys = view().deploys();
        assertThat(deploys.rows())
                .extracting(DeployRow::result, DeployRow::failed)
                .containsExactly(tuple("Succeeded", ""), tuple("Rolled back", "shop_web"), tuple("Succeeded", ""));
        assertThat(deploys).isEqualTo(new Deploys(deploys.rows(), 3, List.of(1L), 1));
        assertThat(DeployRow.recent(model(Map.of()))).isEqualTo(deploys.rows());
    }

    @Test
    void afterAChangeByHandNoDeployIsCurrentAndTheLastCanBeRestored() {
        deploy(web("v1"));
        cluster.update("shop_web", spec -> Specs.image(spec, "v2"));
        assertThat(view().deploys().current()).isZero();
        assertThat(view().deploys().targets()).containsExactly(1L);
    }

    @Test
    void aDeployOnTrialLeavesTheEarlierOneCurrent() {
        for (String image : List.of("v1", "v2")) {
            var spec = web(image);
            spec.getAnnotationsBuilder().putLabels("muster.canary", "tasks=1");
            deploy(spec);
        }
        assertThat(view().summary().sentence()).isEqualTo("Deploy 2 is on trial.");
        assertThat(view().deploys().current()).isEqualTo(1);
    }

    @Test
    void anAddressHasTheTrafficOfItsService() {
        var spec = web("v1");
        spec.getAnnotationsBuilder().putLabels("muster.route", "a.test,port=80,tls=off,allow=192.0.2.0/24");
        deploy(spec);
        var traffic = ServiceTraffic.newBuilder()
                .setRequestsPerSecond(200)
                .setErrorsPerSecond(1)
                .build();
        var model = model(Map.of(cluster.service("shop_web").getId(), traffic));
        assertThat(StackView.of(model, "shop", false).orElseThrow().addresses())
                .extracting(Address::title, Address::details, Address::traffic)
                .containsExactly(tuple("a.test", "port 80 · HTTP · restricted", "200 req/s · 0.5% errors"));
    }

    private List<String> losses() {
        var data = view().data().getFirst();
        return List.of(data.nodeFails().amount(), data.damaged().amount());
    }

    @Test
    void aDeploySaysInWordsWhatItChanged() {
        var deploy = DeployRecord.newBuilder()
                .addAllChanges(List.of(
                        "+network a",
                        "+network b",
                        "+config c",
                        "+api",
                        "web: image and volumes./d",
                        "-old",
                        "4 more"));

        assertThat(DeployRow.of(model(Map.of()), deploy.build()).changes())
                .isEqualTo(
                        "Created 1 service, 2 networks and 1 config. Changed web: image and mount /d. Removed old. And 4 more");
        assertThat(DeployRow.of(model(Map.of()), deploy.clearChanges().build()).changes())
                .isEqualTo("No change");
    }

    @Test
    void aFailedCopyShowsInTheListAndUnderItsOwnLoss() {
        var volume = deployVolume();
        assertThat(StacksView.of(model(Map.of()), new Query(new TreeMap<>()))
                        .summary()
                        .mark())
                .isEqualTo(Mark.OK);
        var failure =
                StorageFailure.newBuilder().setAt(Timestamps.of(cluster.now())).setMessage("no space");
        cluster.put(volume.setStandbyFailure(failure).build());

        var data = view().data().getFirst();
        assertThat(data.nodeFails().copy()).isEqualTo("No standby copy. The last attempt failed.");
        assertThat(data.damaged().copy()).isEqualTo("No backup target.");
        assertThat(data.notes()).isEmpty();

        cluster.replace(cluster.state().volumes().get("data").toBuilder()
                .clearStandbyFailure()
                .setBackupFailure(failure)
                .build());
        var list = StacksView.of(model(Map.of()), new Query(new TreeMap<>()));
        assertThat(list.summary().mark()).isEqualTo(Mark.WARN);
        assertThat(list.stacks().rows())
                .extracting(StacksView.Row::status)
                .containsExactly("data could not be backed up");
    }

    @Test
    void theLossIsTheAgeOfTheNewestUsableCopy() {
        var volume = deployVolume();
        assertThat(losses()).containsExactly("Everything", "Everything");

        String other = volume.getHome().equals("node1") ? "node2" : "node1";
        volume.getStandbyBuilder()
                .setNodeId(other)
                .setAt(Timestamps.of(cluster.now().minusSeconds(40)));
        volume.addBackupsBuilder().setAt(Timestamps.of(cluster.now().minusSeconds(1800)));
        cluster.put(volume.build());
        cluster.put(FilledVolumes.standbyCopy(volume));
        assertThat(losses()).as("a backup needs its target").containsExactly("40 s of writes", "Everything");

        cluster.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .setBackupTarget(BackupTarget.getDefaultInstance())
                .build());
        assertThat(losses()).containsExactly("40 s of writes", "30 min of writes");

        cluster.node(other, node -> {
            node.getStatusBuilder().setState(NodeState.NODE_DOWN);
            return node;
        });
        assertThat(losses()).containsExactly("30 min of writes", "30 min of writes");
    }

    /** Deploys a service with a volume, and returns a record for it. */
    private Volume.Builder deployVolume() {
        var spec = web("v1");
        Specs.addVolume(spec, "data", "/data");
        deploy(spec);
        String home = view().data().getFirst().node();
        return Volume.newBuilder().setId("data").setName("data").setHome(home).setHomeName(home);
    }

    @Test
    void aFirstBackupIsNoTroubleUntilItIsOverdue() {
        var volume = deployVolume().setBackupDueAt(Timestamps.of(Simulation.START.plusSeconds(1800)));
        volume.getPolicyBuilder().setSchedule("30 * * * *");
        cluster.replace(cluster.state().cluster().orElseThrow().toBuilder()
                .setBackupTarget(BackupTarget.getDefaultInstance())
                .build());
        cluster.put(volume.build());

        assertThat(Stream.of(29, 31, 91).map(minutes -> {
                    cluster.setClock(Simulation.START.plus(Duration.ofMinutes(minutes)));
                    return view().data().getFirst().damaged();
                }))
                .extracting(DataAtRisk.Loss::mark, DataAtRisk.Loss::copy)
                .containsExactly(
                        tuple(Mark.NEUTRAL, "The first backup is due at 00:30\u00a0UTC."),
                        tuple(Mark.NEUTRAL, "The first backup is due now."),
                        tuple(Mark.WARN, "No backup. The next is overdue."));
    }

    @Test
    void aStandbyCopyWithoutItsLabelIsNoLongerUpdated() {
        var volume = deployVolume();
        volume.getStandbyBuilder()
                .setNodeId(volume.getHome().equals("node1") ? "node2" : "node1")
                .setAt(Timestamps.of(cluster.now().minusSeconds(40)));
        cluster.put(volume.build());
        cluster.put(FilledVolumes.standbyCopy(volume));

        var data = view().data().getFirst();
        assertThat(data.nodeFails().copy()).endsWith(". That copy is 40 s old, and no longer updated.");
        assertThat(data.notes()).isEmpty();
        assertThat(BackupStatus.of(cluster.state(), cluster.now()).getVolumes(0).getNotesList())
                .containsExactly("the standby copy is no longer updated");

        var updated = cluster.state().volumes().get("data").toBuilder();
        updated.getPolicyBuilder().getStandbyBuilder().setSeconds(60);
        cluster.replace(updated.build());
        assertThat(view().data().getFirst().nodeFails().copy()).matches("Standby copy on node.[.]");
    }
}
