package dev.muster.manager.control.migration;

import static dev.muster.manager.control.migration.MigrationLab.inStack;
import static dev.muster.manager.control.migration.MigrationLab.withVolume;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Driver;
import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.GroupPlan;
import dev.muster.api.Migration.Step;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.api.Ulimit;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.service.MigratedMounts;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the containers have beyond their specs is carried over, or blocks the group until it is accepted. */
class DifferencesTest {
    private static final String KEPT = "shop_db_state_abc123";

    private final MigrationLab lab = new MigrationLab();
    private final ToySwarm swarm = lab.swarm;
    private final Services services = lab.cluster.control().services();

    @BeforeEach
    void shop() {
        lab.shop();
    }

    private GroupPlan shopPlan() {
        return lab.plan().getGroupsList().stream()
                .filter(group -> group.getName().equals("shop"))
                .findFirst()
                .orElseThrow();
    }

    private static ServiceSpec.Builder withBind(ServiceSpec.Builder spec, String source) {
        spec.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setSource(source)
                .setTarget("/mounted");
        return spec;
    }

    private static ServiceSpec.Builder reading(ServiceSpec.Builder spec) {
        withVolume(spec, "data")
                .getTaskBuilder()
                .getContainerBuilder()
                .getMountsBuilder(0)
                .setReadOnly(true);
        return spec;
    }

    private static Arguments of(String name, String text, Consumer<ToySwarm> change) {
        return Arguments.of(name, text, change);
    }

    static Stream<Arguments> ofContainers() {
        return Stream.of(
                of("shop_web:/up", "without their files in /up", swarm -> {
                    swarm.addAnonymous("shop_web", "/up", "shop_web_up_abc123");
                    swarm.container("shop_web").clearImageDigests().addImageDigests("v1@" + ToySwarm.DIGEST);
                }),
                of(
                        "shop_db:files",
                        "such as /app/a.db",
                        swarm -> swarm.container("shop_db").addOwnFiles("/app/a.db")),
                of(
                        "files",
                        "storage driver",
                        swarm -> swarm.container("shop_db").setOwnFilesUnknown(true)),
                of(
                        "shop_db:image",
                        "docker tag sha256:1 db",
                        swarm -> swarm.container("shop_db").clearImageDigests().setTagMoved(true)),
                of(
                        "shop_db:devices",
                        "lose /dev/nvidia0",
                        swarm -> swarm.container("shop_db").setRuntime("nvidia").addDevices("/dev/nvidia0")),
                of(
                        "shop_db:limits",
                        "docker update",
                        swarm -> swarm.container("shop_db").getLimitsBuilder().setMemoryBytes(1 << 30)),
                of(
                        "shop_db:update",
                        "has not ended",
                        swarm -> swarm.objects()
                                .getServicesBuilder(0)
                                .getUpdateStatusBuilder()
                                .setState(UpdateStatus.State.UPDATING)));
    }

    static Stream<Arguments> ofHosts() {
        return Stream.of(
                of(
                        "runtime",
                        "runtime runsc",
                        swarm -> swarm.container("shop_db").setRuntime("runsc")),
                of(
                        "log-driver",
                        "syslog, and Muster would use json-file",
                        swarm ->
                                swarm.container("shop_db").getLogDriverBuilder().setName("syslog")),
                of("log-driver", "syslog with other options", swarm -> {
                    swarm.container("shop_db")
                            .getLogDriverBuilder()
                            .setName("syslog")
                            .putOptions("tag", "a");
                    swarm.docker.getOwnLogDriverBuilder().setName("syslog");
                }),
                of(
                        "ulimits",
                        "nofile=4000:4000",
                        swarm -> swarm.container("shop_db")
                                .addUlimitsBuilder()
                                .setName("nofile")
                                .setSoft(4000)
                                .setHard(4000)),
                of("ulimits", "--default-ulimit nofile=9000", swarm -> {
                    swarm.container("shop_db").setOpenFiles(600).setOpenFilesLimit(9000);
                    swarm.docker.addOwnUlimitsBuilder().setName("nofile").setSoft(1024);
                }),
                of("dns", "Copy it to /etc/muster/daemon.json", swarm -> {
                    swarm.container("shop_db");
                    swarm.docker.addDaemonSettings("dns");
                }),
                of(
                        "shop_stats:/var/run",
                        "would still show Docker",
                        swarm -> swarm.add(withBind(inStack("shop_stats", 1), "/var/run"), "node1")),
                of(
                        "backup:volumes",
                        "no longer find the files of data",
                        swarm -> swarm.add(
                                withBind(Specs.replicated("backup", 1), "/var/lib/docker/volumes/"), "node2")),
                of(
                        "shop_dump:/data",
                        "on node1 it reads a copy of data",
                        swarm -> swarm.add(reading(inStack("shop_dump", 1)), "node1")));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource({"ofContainers", "ofHosts"})
    void aDifferenceBlocksTheGroupUntilItsNameIsAccepted(String name, String text, Consumer<ToySwarm> change) {
        change.accept(swarm);

        assertThat(shopPlan().getToAcceptList()).containsExactly(name);
        assertThat(shopPlan().getBlockersList())
                .singleElement()
                .asString()
                .contains(text)
                .endsWith("--accept " + name);
        assertThatThrownBy(lab::run).hasMessageContaining("is blocked");
        lab.accepted.add(name);
        assertThat(shopPlan().getAcceptedList()).singleElement().asString().contains(text);
        lab.run();
        lab.settle();

        assertThat(lab.group("shop").getStep()).isEqualTo(Step.MOVED);
        assertThat(swarm.inMuster).containsExactly("data@node2");
    }

    @Test
    void theSameDefaultsOnTheNodeAreNoDifference() {
        var limit = Ulimit.newBuilder().setName("nofile").setSoft(4000).setHard(4000);
        var driver = Driver.newBuilder().setName("syslog").putOptions("tag", "a");
        swarm.container("shop_db").addUlimits(limit).setOpenFilesLimit(4000).setLogDriver(driver);
        swarm.docker.addOwnUlimits(limit).setOwnLogDriver(driver);

        assertThat(shopPlan().getBlockersList()).isEmpty();
    }

    @Test
    void anAnonymousVolumeMovesUnderANameSurvivesADeployAndReturns() {
        swarm.addAnonymous("shop_db", "/state", KEPT);
        var file = swarm.objects().getServices(0).getSpec().toBuilder();
        file.getTaskBuilder().clearNetworks().getContainerBuilder().clearSecrets();
        lab.run();
        lab.settle();
        assertThat(swarm.inMuster).containsExactly("data@node2", KEPT + "@node2");
        assertThat(lab.cluster
                        .service("shop_db")
                        .getSpec()
                        .getTask()
                        .getContainer()
                        .getImage())
                .isEqualTo("db@" + ToySwarm.DIGEST);

        assertThat(deploy(file)).containsExactly("data", KEPT);
        lab.cluster.node(
                "node2",
                node -> node.setDescription(node.getDescription().toBuilder().addVolumes(KEPT)));
        lab.cluster
                .control()
                .services()
                .remove(RemoveServiceRequest.newBuilder().setId("shop_db").build());
        lab.cluster.settle();
        assertThat(deploy(file)).containsExactly("data", KEPT);
        assertThatThrownBy(() -> deploy(withMount(file.clone(), "shop_" + KEPT)))
                .hasMessageContaining("{name: " + KEPT + "}");
        file.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.TMPFS)
                .setTarget("/state/");
        assertThat(deploy(Specs.labelled(file, "muster.accept", KEPT))).containsExactly("data", "");
        lab.back(true);
        lab.settle();

        assertThat(swarm.inDocker).contains(KEPT + "@node2");
    }

    private static ServiceSpec.Builder withMount(ServiceSpec.Builder spec, String volume) {
        MigratedMounts.mount(spec.getTaskBuilder().getContainerBuilder(), "/state", volume);
        return spec;
    }

    @Test
    void aReturnThatDeletesAnonymousVolumesNeedsConsent() {
        swarm.addAnonymous("shop_web", "/up", "shop_web_up_abc123");
        lab.accepted.addAll(List.of("shop_web:/up", "shop_web:image"));
        lab.run();
        lab.settle();

        assertThatThrownBy(() -> lab.back(false)).hasMessageContaining("the files of shop_web in /up are deleted");
    }

    @Test
    void aChosenCopyMustBeOnAHostWhereItsServiceMayRun() {
        Specs.constrained(swarm.objects().getServicesBuilder(0).getSpecBuilder(), "node.hostname==node2");
        lab.accepted.add("data@node1");

        assertThatThrownBy(lab::run).hasMessageContaining("shop_db would have to run on node1");
    }

    /** Returns the sources of the database's mounts. */
    private List<String> deploy(ServiceSpec.Builder db) {
        var stack = StackSpec.newBuilder().setNamespace("shop").addServices(db);
        lab.cluster
                .control()
                .stacks()
                .apply(ApplyStackRequest.newBuilder().setStack(stack).build());
        return lab.cluster.service("shop_db").getSpec().getTask().getContainer().getMountsList().stream()
                .map(Mount::getSource)
                .toList();
    }

    @Test
    void nothingStopsUntilEveryHostHasKeptItsAnonymousVolumes() {
        swarm.addAnonymous("shop_db", "/state", KEPT);
        lab.run();
        swarm.fails = (call, node) -> call.equals("OrderContainers") && node.equals("node3");
        var running = swarm.tasks("shop_db");

        lab.settle();

        lab.assertShopIsInTheSwarm();
        assertThat(swarm.tasks("shop_db")).isEqualTo(running);
        assertThat(swarm.anonymous).containsExactly(KEPT + "@node2");
    }

    @Test
    void aRestartAfterThePlanEndsTheMoveBecauseTheVolumeIsAnotherOne() {
        swarm.addAnonymous("shop_db", "/state", KEPT);
        lab.run();
        swarm.objects().getTasksBuilder(0).setId("later");

        lab.settle();

        assertThat(lab.group("shop").getFailure()).contains("with a new anonymous volume after the plan");
    }

    @Test
    void theRunningWritersHostIsTheHomeAlsoWithUsersThatDoNotRun() {
        swarm.add(reading(inStack("shop_dump", 0)));
        swarm.add(withVolume(inStack("shop_repair", 0), "data"));
        lab.run();
        lab.settle();

        assertThat(swarm.inDocker).containsExactly("data@node1");
        assertThat(lab.cluster.state().volumes().get("data").getHome()).isEqualTo("node2");
    }

    @Test
    void aReaderOfAnOldCopyGoesToTheNewestData() {
        swarm.add(reading(inStack("shop_dump", 1)), "node1");
        lab.accepted.add("shop_dump:/data");
        lab.run();
        lab.settle();

        assertThat(lab.nodesOf("shop_dump")).containsExactly("node2");
    }

    @Test
    void withoutAWriterThatRunsTheUserNamesTheNewestCopy() {
        swarm.objects()
                .removeTasks(0)
                .getServicesBuilder(0)
                .getSpecBuilder()
                .getReplicatedBuilder()
                .setReplicas(0);
        assertThatThrownBy(lab::run)
                .hasMessageContaining("has files on node1 (7B), node2 (7B), and its tasks do not show");

        lab.accepted.add("data@node2");
        lab.run();
        lab.settle();

        assertThat(swarm.inMuster).containsExactly("data@node2");
        assertThat(lab.cluster.state().volumes().get("data").getHome()).isEqualTo("node2");
    }

    @Test
    void aServiceThatReachesAVolumeByItsPathMovesWithIt() {
        swarm.add(withBind(Specs.replicated("dump", 1), "/var/lib/docker/volumes/data/_data/base"), "node2");
        swarm.objects()
                .getServicesBuilder(2)
                .getSpecBuilder()
                .getTaskBuilder()
                .getContainerBuilder()
                .getMountsBuilder(0)
                .setReadOnly(true);

        assertThat(shopPlan().getServicesList()).extracting(Names::of).contains("dump");
        assertThat(shopPlan().getBlockersList()).isEmpty();
    }

    @Test
    void anImageFromNoRegistryIsNotReplacedByARegistrysOfTheSameName() {
        swarm.container("shop_db").clearImageDigests();

        assertThatThrownBy(lab::run).hasMessageContaining("the one that runs on node2 is from no registry");
    }

    @Test
    void servicesThatAreCreatedAfterAMoveGetTheNodesSocketToo() {
        create("before");
        lab.run();
        lab.settle();
        create("meanwhile");
        lab.finish.finish(FinishMigrationRequest.getDefaultInstance());
        create("after");

        assertThat(Stream.of("before", "meanwhile", "after")
                        .map(name -> lab.cluster.service(name).getFromSwarm()))
                .containsExactly(false, true, true);
    }

    private void create(String name) {
        services.create(CreateServiceRequest.newBuilder()
                .setSpec(Specs.replicated(name, 0))
                .build());
    }
}
