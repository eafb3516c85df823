package dev.muster.manager.control.stack;

import static dev.muster.manager.control.ControlFixture.spec;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.Dependency;
import dev.muster.api.Durations;
import dev.muster.api.FieldChange;
import dev.muster.api.GlobalMode;
import dev.muster.api.Mount;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.NetworkSpec;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.SecretReference;
import dev.muster.api.SecretSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.control.ControlFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The text with which a deploy previews its changes. */
class StackPreviewTest {
    private final ControlFixture fixture = new ControlFixture();
    private int tasks;

    private static StackSpec.Builder stack() {
        var web = spec("s_web", "nginx:1.27")
                .setReplicated(ReplicatedMode.newBuilder().setReplicas(3));
        web.getAnnotationsBuilder().putLabels(StackImages.IMAGE_LABEL, "nginx:1.27");
        web.getTaskBuilder()
                .addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("s_net"))
                .getContainerBuilder()
                .addEnv("LEVEL=info")
                .addEnv("OLD=1")
                .addMounts(mount("s_data"))
                .addSecrets(SecretReference.newBuilder().setSecretName("s_key"));
        var agent = spec("s_agent", "agent:1").setGlobal(GlobalMode.getDefaultInstance());
        var stack = StackSpec.newBuilder().setNamespace("s").addServices(web).addServices(agent);
        stack.addNetworksBuilder().getAnnotationsBuilder().setName("s_net");
        stack.addSecrets(SecretSpec.newBuilder()
                .setData(ByteString.copyFromUtf8("hunter2"))
                .setAnnotations(named("s_key")));
        return stack;
    }

    private static Annotations named(String name) {
        return Annotations.newBuilder().setName(name).build();
    }

    private static Mount.Builder mount(String volume) {
        var mount =
                Mount.newBuilder().setType(Mount.Type.VOLUME).setSource(volume).setTarget("/data");
        mount.getVolumeBuilder()
                .getDriverBuilder()
                .setName("local")
                .putOptions("type", "cifs")
                .putOptions("device", "//files/share")
                .putOptions("o", "password=hunter2");
        return mount;
    }

    private String preview(StackSpec.Builder stack, Consumer<ApplyStackRequest.Builder> how) {
        var request = ApplyStackRequest.newBuilder()
                .setStack(stack)
                .setResolveImage(ResolveImage.NEVER)
                .setDryRun(true);
        how.accept(request);
        return fixture.control.stacks().apply(request.build()).getActionsList().stream()
                .filter(action -> action.getAction() != StackAction.Action.UNCHANGED)
                .map(StackPreviewTest::shown)
                .collect(Collectors.joining());
    }

    private String preview(StackSpec.Builder stack) {
        return preview(stack, _ -> {});
    }

    private static String shown(StackAction action) {
        var lines = new ArrayList<>(List.of(action.getAction() + " " + action.getName()));
        action.getChangesList().stream().map(StackPreviewTest::shown).forEach(lines::add);
        if (action.hasTasks()) {
            var tasks = action.getTasks();
            lines.add("  tasks: " + tasks.getReplacedTotal() + " replaced " + tasks.getReplacedList() + ", "
                    + tasks.getStarted() + " started, " + tasks.getStopped() + " stopped"
                    + (tasks.getPreStart() ? ", after pre_start" : "")
                    + (tasks.getWaitsForCount() > 0 ? ", after " + tasks.getWaitsForList() : "")
                    + (tasks.hasUpdate() ? ", " + tasks.getUpdate().getParallelism() + " at a time" : ""));
        }
        return String.join("\n", lines) + "\n";
    }

    private static String shown(FieldChange change) {
        return "  " + change.getField() + ": " + (change.hasBefore() ? "'" + change.getBefore() + "'" : "nothing")
                + " -> " + (change.hasAfter() ? "'" + change.getAfter() + "'" : "nothing")
                + (change.getHidden() ? " hidden" : "");
    }

    /** Deploys the stack, and has its tasks run. */
    private void deployed(StackSpec.Builder stack) {
        fixture.control
                .stacks()
                .apply(ApplyStackRequest.newBuilder()
                        .setStack(stack)
                        .setResolveImage(ResolveImage.NEVER)
                        .build());
        for (var service : fixture.state().services().values()) {
            if (service.getSpec().hasGlobal()) {
                runs(service, 0, ControlFixture.WORKER);
                runs(service, 0, ControlFixture.MANAGER);
            } else {
                for (int slot = 1; slot <= 3; slot++) {
                    runs(service, slot, ControlFixture.WORKER);
                }
            }
        }
    }

    private void runs(Service service, int slot, String node) {
        var task = Task.newBuilder()
                .setId("t" + ++tasks)
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setSlot(slot)
                .setNodeId(node)
                .setDesiredState(TaskState.TASK_RUNNING);
        task.getStatusBuilder().setState(TaskState.TASK_RUNNING);
        fixture.change(changes -> changes.create(task.build()));
    }

    private static ServiceSpec.Builder web(StackSpec.Builder stack) {
        return stack.getServicesBuilder(0);
    }

    @Test
    void tellsNewObjectsAndHowManyTasksTheyStart() {
        assertThat(preview(stack())).isEqualTo("""
            CREATE s_net
            CREATE s_key
            CREATE s_agent
              image: nothing -> 'agent:1'
              tasks: 0 replaced [], 2 started, 0 stopped
            CREATE s_web
              image: nothing -> 'nginx:1.27'
              tasks: 0 replaced [], 3 started, 0 stopped
            """);
    }

    @Test
    void tellsWhatTheManagersWillDoForANewService() {
        var web = spec("s_web", "nginx:1");
        web.getAnnotationsBuilder().putLabels("muster.priority", "5").putLabels("team", "a");
        var container = web.getTaskBuilder().getContainerBuilder();
        container.getHooksBuilder().addPreStartBuilder().addCommand("migrate").addEnv("WORD=hunter2");
        container
                .addMountsBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource("s_data")
                .setTarget("/data")
                .getVolumeBuilder()
                .putLabels("muster.backup", "@daily");
        assertThat(preview(StackSpec.newBuilder().setNamespace("s").addServices(web)))
                .contains("muster.priority: nothing -> '5'", "muster.backup=@daily", "migrate", "after pre_start")
                .doesNotContain("team", "hunter2");
    }

    @Test
    void tellsEachFieldAsTheStackFileNamesIt() {
        deployed(stack());
        var changed = stack();
        var container = web(changed).getTaskBuilder().getContainerBuilder();
        container.setImage("nginx:1.28").clearEnv().addEnv("LEVEL=debug").addEnv("NEW=");
        container.addArgs("nginx").addArgs("-g").setDir("/srv");
        container.setMounts(0, mount("s_other")).setStopGracePeriod(Durations.of(Duration.ofSeconds(90)));
        container.getHealthcheckBuilder().addTest("CMD").addTest("true").setRetries(5);
        web(changed)
                .getAnnotationsBuilder()
                .putLabels(StackImages.IMAGE_LABEL, "nginx:1.28")
                .putLabels("team", "a");
        web(changed)
                .getTaskBuilder()
                .getResourcesBuilder()
                .getLimitsBuilder()
                .setMemoryBytes(512L << 20)
                .setNanoCpus(500_000_000);
        web(changed).getTaskBuilder().getPlacementBuilder().addConstraints("node.role==worker");
        web(changed).setUpdate(UpdateConfig.newBuilder().setParallelism(2).setOrder(UpdateConfig.Order.START_FIRST));
        web(changed)
                .getEndpointBuilder()
                .addPorts(PortConfig.newBuilder()
                        .setTargetPort(80)
                        .setPublishedPort(8080)
                        .setPublishMode(PublishMode.PUBLISH_HOST));
        assertThat(preview(changed)).isEqualTo("""
            UPDATE s_web
              image: 'nginx:1.27' -> 'nginx:1.28'
              command: nothing -> '[nginx, -g]'
              deploy.labels.team: nothing -> 'a'
              deploy.placement.constraints: nothing -> '[node.role==worker]'
              deploy.resources.limits.cpus: nothing -> '0.5'
              deploy.resources.limits.memory: nothing -> '512M'
              deploy.update_config.order: 'stop-first' -> 'start-first'
              deploy.update_config.parallelism: '1' -> '2'
              environment.LEVEL: '' -> '' hidden
              environment.NEW: nothing -> '' hidden
              environment.OLD: '' -> nothing hidden
              healthcheck.retries: nothing -> '5'
              healthcheck.test: nothing -> '[CMD, true]'
              ports.8080:80/tcp: nothing -> 'host'
              stop_grace_period: nothing -> '1m30s'
              volumes./data: 'type=volume, source=s_data, volume.driver=local' -> 'type=volume, source=s_other, volume.driver=local'
              working_dir: nothing -> '/srv'
              tasks: 3 replaced [s_web.1, s_web.2, s_web.3], 0 started, 0 stopped, 2 at a time
            """);
    }

    @Test
    void tellsConfidentialValuesOnlyWhenAskedAndSecretsNever() {
        deployed(stack());
        var changed = stack();
        web(changed).getTaskBuilder().getContainerBuilder().setEnv(0, "LEVEL=debug");
        assertThat(preview(changed, request -> request.setShowValues(true).putRegistryAuths("docker.io", "hunter2")))
                .isEqualTo("""
                    UPDATE s_agent
                      registry credentials: nothing -> '' hidden
                    UPDATE s_web
                      environment.LEVEL: 'info' -> 'debug'
                      registry credentials: nothing -> '' hidden
                      tasks: 3 replaced [s_web.1, s_web.2, s_web.3], 0 started, 0 stopped, 1 at a time
                    """);
    }

    @Test
    void tellsWhatScalingDoes() {
        deployed(stack());
        var more = stack();
        web(more).getReplicatedBuilder().setReplicas(5);
        assertThat(preview(more)).isEqualTo("""
            UPDATE s_web
              deploy.replicas: '3' -> '5'
              tasks: 0 replaced [], 2 started, 0 stopped
            """);
        var fewer = stack();
        web(fewer).getReplicatedBuilder().setReplicas(1);
        web(fewer).getTaskBuilder().getContainerBuilder().setImage("nginx:2");
        assertThat(preview(fewer)).isEqualTo("""
            UPDATE s_web
              image: 'nginx:1.27' -> 'nginx:2'
              deploy.replicas: '3' -> '1'
              tasks: 1 replaced [], 0 started, 2 stopped, 1 at a time
            """);
    }

    @Test
    void tellsOnWhichNodesAGlobalServiceRunsThen() {
        deployed(stack());
        var changed = stack();
        var agent = changed.getServicesBuilder(1).getTaskBuilder();
        agent.getContainerBuilder().setHostname("h");
        assertThat(preview(changed))
                .endsWith("  tasks: 2 replaced [s_agent.m1, s_agent.w1], 0 started, 0 stopped, 1 at a time\n");
        agent.getPlacementBuilder().addConstraints("node.role==manager");
        assertThat(preview(changed)).endsWith("  tasks: 1 replaced [s_agent.m1], 0 started, 1 stopped, 1 at a time\n");
    }

    @Test
    void tellsWhatNewTasksWaitFor() {
        deployed(stack());
        var changed = stack();
        web(changed).addDependencies(Dependency.newBuilder().setService("s_agent"));
        web(changed).getTaskBuilder().getContainerBuilder().setTty(true);
        assertThat(preview(changed)).isEqualTo("""
            UPDATE s_web
              depends_on.s_agent: nothing -> ''
              tty: nothing -> 'true'
              tasks: 3 replaced [s_web.1, s_web.2, s_web.3], 0 started, 0 stopped, after [s_agent], 1 at a time
            """);
    }

    @Test
    void aChangeOutsideTheTaskSpecReplacesNoTask() {
        deployed(stack());
        var changed = stack();
        web(changed).getAnnotationsBuilder().putLabels("a", "b");
        web(changed).setUpdate(UpdateConfig.newBuilder().setParallelism(1));
        assertThat(preview(changed)).isEqualTo("""
            UPDATE s_web
              deploy.labels.a: nothing -> 'b'
            """);
    }

    @Test
    void tellsThatAPausedUpdateGoesOn() {
        deployed(stack());
        var service = fixture.state().serviceNamed("s_web").orElseThrow().toBuilder();
        service.getUpdateStatusBuilder().setState(UpdateStatus.State.PAUSED);
        fixture.change(changes -> changes.update(service.build()));
        assertThat(preview(stack())).isEqualTo("UPDATE s_web\n  update: 'paused' -> 'continues'\n");
    }

    @Test
    void namesNetworksAndWhatStops() {
        deployed(stack());
        var changed =
                stack().removeServices(1).addNetworks(NetworkSpec.newBuilder().setAnnotations(named("s_back")));
        web(changed)
                .getTaskBuilder()
                .setNetworks(0, NetworkAttachmentConfig.newBuilder().setTarget("s_back"));
        assertThat(preview(changed, request -> request.setPrune(true))).isEqualTo("""
            REMOVE s_agent
              tasks: 0 replaced [], 0 started, 2 stopped
            CREATE s_back
            UPDATE s_web
              networks.s_back: nothing -> ''
              networks.s_net: '' -> nothing
              tasks: 3 replaced [s_web.1, s_web.2, s_web.3], 0 started, 0 stopped, 1 at a time
            """);
    }

    @Test
    void tellsThatContentsChangedAndNotTheSecret() {
        deployed(stack());
        var changed = stack();
        changed.getSecretsBuilder(0).setData(ByteString.copyFromUtf8("swordfish"));
        assertThat(preview(changed)).isEqualTo("""
            UPDATE s_key
              content: '' -> '' hidden
            UPDATE s_web
              secrets.s_key: 'version 1' -> 'version 2'
              tasks: 3 replaced [s_web.1, s_web.2, s_web.3], 0 started, 0 stopped, 1 at a time
            """);
    }
}
