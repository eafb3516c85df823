package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.GetNetworkResponse;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetServiceResponse;
import dev.muster.api.HookSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.service.Hooks;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceUpdateTest {
    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private static final String CURRENT = """
        id: "sid" meta { version: 9 }
        spec {
          annotations { name: "web" labels { key: "a" value: "1" } }
          task {
            container {
              image: "nginx:1@sha256:0" args: "x" env: "A=1" env: "B=2" labels { key: "c" value: "1" }
              mounts { type: VOLUME source: "v" target: "/v" } hosts: "1.2.3.4 h" capability_add: "CAP_KILL"
              secrets { secret_name: "s" secret_id: "i" file { name: "s" } }
            }
            placement { constraints: "node.role == worker" platforms { os: "linux" } }
            networks { target: "net1" }
            force_update: 2
          }
          replicated { replicas: 2 }
          endpoint { ports { target_port: 80 published_port: 80 } }
        }
        """;

    @Test
    void aPausedUpdateFailsTheCommand() {
        daemon.on(
                ControlCalls.getService(),
                "service { id: \"sid\" spec { replicated { replicas: 1 } } update_status { state: PAUSED"
                        + " message: \"why\" } }");
        daemon.on(ControlCalls.updateService(), "");
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), "");
        Run run = daemon.run("service rollback web");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("service update paused: why\n");
        assertThat(daemon.sent(ControlCalls.updateService()))
                .isEqualTo(message("id: \"sid\" rollback: true shows_consequences: true", UpdateServiceRequest.class));
    }

    @Test
    void eachHookFlagIsOneStep() {
        assertThat(Hooks.of(updated("--pre-start a --pre-start b --pre-start-timeout 1m --post-start= --pre-stop c")))
                .isEqualTo(message(
                        "pre_start { command: 'a' timeout { seconds: 60 } }"
                                + " pre_start { command: 'b' timeout { seconds: 60 } } pre_stop { command: 'c' }",
                        HookSpec.class));
    }

    @Test
    void aCountOfGpusReservesAndOtherDevicesAreShared() {
        var task = updated("--gpus 2,driver=amd --gpus \"device=0,1,2\" --device-add a.com/b=c --device-rm gpu=2")
                .getTask();
        assertThat(task.getResources().getReservations().getGenericList())
                .containsExactly(DeviceNames.reservation("amd.com/gpu", 2));
        assertThat(task.getContainer().getDeviceRequestsList())
                .map(DeviceRequests::text)
                .containsExactly("gpu=0", "gpu=1", "a.com/b=c");
    }

    private ServiceSpec updated(String flags) {
        daemon.on(ControlCalls.getService(), "service {" + CURRENT + "}");
        daemon.on(ControlCalls.updateService(), "");
        daemon.raw(
                ControlCalls.getNetwork(),
                request -> FakeDaemon.ok(message("network { id: \"net1\" }", GetNetworkResponse.class)));
        assertThat(daemon.run("service update -d " + flags + " web")).isEqualTo(new Run(0, "web\n", ""));
        UpdateServiceRequest request = daemon.sent(ControlCalls.updateService());
        assertThat(request.getId()).isEqualTo("sid");
        assertThat(request.getVersion()).isEqualTo(9);
        return request.getSpec();
    }

    private static ServiceSpec.Builder current() {
        return message(CURRENT, dev.muster.api.Service.class).getSpec().toBuilder();
    }

    @Test
    void updateWithoutFlagsSendsTheSameSpec() {
        assertThat(updated("-q")).isEqualTo(current().build());
    }

    @Test
    void updateChangesTheImageAndAsksForItsDigest() {
        ServiceSpec.Builder expected = current();
        expected.getTaskBuilder().getContainerBuilder().setImage("nginx:2");
        expected.getTaskBuilder().getPlacementBuilder().clearPlatforms();
        assertThat(updated("--image nginx:2")).isEqualTo(expected.build());
        assertThat(daemon.sent(ControlCalls.updateService()).getResolveImage()).isTrue();
    }

    /** Flags of update, and the field of the container or task that they change, as text. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '\0', textBlock = """
        --env-add A=3 --env-add C=4 --env-rm B   => env: "A=3" env: "C=4"
        --args a_'b_c'                           => args: "a" args: "b c"
        --container-label-rm c --container-label-add d=2 => labels { key: "d" value: "2" }
        --mount-rm /v                            =>
        --mount-add source=w,target=/v           => mounts { type: VOLUME source: "w" target: "/v" }
        --host-rm h --host-add k:1.1.1.1         => hosts: "1.1.1.1 k"
        --cap-drop KILL                          =>
        --cap-add RESET --cap-add chown          => capability_add: "CAP_CHOWN"
        --cap-add all                            => capability_add: "ALL"
        --secret-rm s --secret-add t             => secrets { secret_name: "t" file { name: "t" uid: "0" gid: "0" mode: 292 } }
        --dns-add 1.1.1.1                        => dns { nameservers: "1.1.1.1" }
        --ulimit-add nofile=3                    => ulimits { name: "nofile" soft: 3 hard: 3 }
        --sysctl-add a=1                         => sysctls { key: "a" value: "1" }
        --group-add g                            => groups: "g"
        --health-cmd x                           => healthcheck { test: "CMD-SHELL" test: "x" }
        --stop-grace-period 3s                   => stop_grace_period { seconds: 3 }
        --init --tty                             => init: true tty: true
        """)
    void updateChangesPartsOfTheContainer(String flags, String container) {
        var expected = current().getTask().getContainer().toBuilder();
        String first = flags.split(" ", 2)[0].replaceAll("^--(.*?)(-add|-rm)?$", "$1");
        switch (first) {
            case "env" -> expected.clearEnv();
            case "args" -> expected.clearArgs();
            case "container-label" -> expected.clearLabels();
            case "mount" -> expected.clearMounts();
            case "host" -> expected.clearHosts();
            case "cap", "cap-drop" -> expected.clearCapabilityAdd();
            case "secret" -> expected.clearSecrets();
            default -> {}
        }
        if (container != null) {
            expected.mergeFrom(message(container, dev.muster.api.ContainerSpec.class));
        }
        assertThat(updated(flags).getTask().getContainer()).isEqualTo(expected.build());
    }

    @Test
    void updateChangesTheRest() {
        ServiceSpec spec =
                updated("--replicas 5 --label-add a=2 --label-add b=3 --force --constraint-add a==b --constraint-rm"
                        + " node.role_==_worker --limit-memory 64m --publish-add 443:443 --publish-rm 80"
                        + " --update-parallelism 3 --restart-delay 1s --network-rm front");
        ServiceSpec.Builder expected = current();
        expected.getReplicatedBuilder().setReplicas(5);
        expected.getAnnotationsBuilder().putLabels("a", "2").putLabels("b", "3");
        expected.getTaskBuilder().setForceUpdate(3).clearNetworks();
        expected.getTaskBuilder().getPlacementBuilder().clearConstraints().addConstraints("a==b");
        expected.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().setMemoryBytes(64 << 20);
        expected.getTaskBuilder().getResourcesBuilder().getReservationsBuilder();
        expected.setEndpoint(
                message("ports { target_port: 443 published_port: 443 }", dev.muster.api.EndpointSpec.class));
        expected.setUpdate(message("parallelism: 3 monitor { seconds: 5 }", dev.muster.api.UpdateConfig.class));
        expected.getTaskBuilder().setRestart(message("delay { seconds: 1 }", dev.muster.api.RestartPolicy.class));
        assertThat(spec).isEqualTo(expected.build());
    }

    @Test
    void updateRefusesWhatCannotBe() {
        daemon.on(ControlCalls.getService(), "service { spec { global {} task { networks { target: \"net1\" } } } }");
        daemon.on(ControlCalls.getNetwork(), "network { id: \"net1\" }");
        assertThat(daemon.run("service update --replicas 3 web").err())
                .isEqualTo("replicas can only be used with replicated mode\n");
        assertThat(daemon.run("service update --network-add front web").err())
                .isEqualTo("service is already attached to network front\n");
        assertThat(daemon.run("service update --generic-resource-rm gpu web").err())
                .isEqualTo("could not find generic-resource `gpu` to remove it\n");
        assertThat(daemon.run("service update --rollback --image x web").err())
                .isEqualTo("other flags may not be combined with --rollback\n");
        assertThat(daemon.run("service update --mount-add target=/a --mount-add target=/a web")
                        .err())
                .isEqualTo("duplicate mount target\n");
    }

    @Test
    void aPortThatIsNotThereIsNotRemovedInSilence() {
        daemon.on(
                ControlCalls.getService(),
                "service {" + CURRENT.replace("published_port: 80", "published_port: 8085") + "}");
        daemon.on(ControlCalls.updateService(), "");
        assertThat(daemon.run("service update -d --publish-rm 8085 web").err())
                .isEqualTo("warning: --publish-rm 8085 has no effect: port 8085 is published for the container's port"
                        + " 80, so use --publish-rm 80\n");
        assertThat(daemon.run("service update -d --publish-rm 79-82 web").err()).isEmpty();
        assertThat(daemon.run("service update -d --publish-rm 90-92 web").err())
                .isEqualTo("warning: --publish-rm 90-92 has no effect: the service does not publish this port\n");
    }

    @Test
    void addsAndRemovesAllPortsThatThereAre() {
        var all = updated("--publish-add 1-65535:1-65535");
        assertThat(all.getEndpoint().getPortsCount()).isEqualTo(65_535);

        var service = Service.newBuilder().setId("sid").setSpec(all);
        daemon.on(
                ControlCalls.getService(),
                GetServiceResponse.newBuilder().setService(service).build());
        assertThat(daemon.run("service update -d --publish-rm 2-65535 web")).isEqualTo(new Run(0, "web\n", ""));
        var sent = daemon.requests().getLast().read(UpdateServiceRequest.parser());
        assertThat(sent.getSpec().getEndpoint().getPortsList())
                .containsExactly(all.getEndpoint().getPorts(0));
    }

    @ParameterizedTest
    @CsvSource({
        "service update, --publish-add 1-65535, web",
        "service update, --publish-rm target=1-65535, web",
        "service create, --publish 1-65535, nginx",
        "create, --publish 1-65535, nginx"
    })
    void refusesMorePortsThanThereAre(String command, String flag, String operand) {
        daemon.on(ControlCalls.getService(), "service {" + CURRENT + "}");

        assertThat(daemon.run(command + " " + (flag + " ").repeat(500) + operand))
                .isEqualTo(new Run(1, "", "the command specifies more than 196605 ports\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        --env-rm A=1                        => A, B
        --mount-rm v                        => /v
        --secret-rm key                     => s
        --config-rm c                       => none
        --label-rm b                        => a
        --container-label-rm a              => c
        --constraint-rm node.role==worker   => node.role == worker
        --host-rm h:5.6.7.8                 => h:1.2.3.4
        --placement-pref-rm spread=x        => none
        """)
    void warnsWhenARemovalMatchesNothing(String flag, String there) {
        daemon.on(ControlCalls.getService(), "service {" + CURRENT + "}");
        daemon.on(ControlCalls.updateService(), "");
        assertThat(daemon.run("service update -d " + flag + " web"))
                .isEqualTo(new Run(0, "web\n", "warning: " + flag + " has no effect: the service has " + there + "\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "scale redis=3",
                "update --force redis",
                "rm redis",
                "ps redis",
                "logs redis",
                "inspect --pretty redis"
            })
    void aServiceOfAStackIsFoundByHalfItsNameInTheHint(String command) {
        daemon.refuse(ControlCalls.getService(), 404, "not_found", "service redis not found");
        daemon.refuse(ControlCalls.removeService(), 404, "not_found", "service redis not found");
        daemon.refuse(ControlCalls.getTask(), 404, "not_found", "task redis not found");
        daemon.on(ControlCalls.listServices(), "services { spec { annotations { name: \"shop_redis\" } } }");
        assertThat(daemon.run("service " + command).err()).contains("; did you mean \"shop_redis\"?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scale -d web=5             | --autoscale 'max=9,cpu=1' web
            scale -d web=0             | muster service stop web
            update -d --replicas 5 web | --autoscale '' --replicas 5 web
            """)
    void onlyTheEndOfAutoscalingAllowsScaling(String command, String advice) {
        var web = GetServiceResponse.newBuilder();
        web.getServiceBuilder()
                .setSpec(current())
                .getSpecBuilder()
                .getAnnotationsBuilder()
                .putLabels("muster.autoscale", "max=9,cpu=1");
        daemon.on(ControlCalls.getService(), web.build());
        Run run = daemon.run("service " + command);
        assertThat(run.status()).isOne();
        assertThat(run.err()).contains("nothing was changed", advice);
        daemon.on(ControlCalls.updateService(), "");
        assertThat(daemon.run("service update -d --autoscale= --replicas 5 web"))
                .isEqualTo(new Run(0, "web\n", ""));
    }

    @Test
    void scaleGoesOnAfterAnError() {
        daemon.raw(ControlCalls.getService(), request -> switch (request.read(GetServiceRequest.parser())
                .getId()) {
            case "web" ->
                FakeDaemon.ok(message("service { id: \"sid\" spec { replicated {} } }", GetServiceResponse.class));
            case "all" -> FakeDaemon.ok(message("service { spec { global {} } }", GetServiceResponse.class));
            default -> FakeDaemon.refusal(404, "not_found", "service gone not found");
        });
        daemon.on(ControlCalls.updateService(), "");
        assertThat(daemon.run("service scale -d gone=1 web=4 all=2 web=x"))
                .isEqualTo(new Run(1, "web scaled to 4\n", """
            gone: Error response from daemon: service gone not found
            all: scale can only be used with replicated or replicated-job mode
            web: invalid replicas value x: expected a whole number of 0 or more
            """));
        assertThat(daemon.sent(ControlCalls.updateService())
                        .getSpec()
                        .getReplicated()
                        .getReplicas())
                .isEqualTo(4);
        assertThat(daemon.run("service scale web").err())
                .startsWith("invalid scale specifier 'web'.\nSee 'muster service scale --help'.\n");
    }

    @Test
    void scaleTellsAllProblemsWhenAServiceDoesNotConverge() {
        daemon.on(
                ControlCalls.getService(),
                "service { id: \"sid\" spec { replicated {} } update_status { state: PAUSED message: \"m\" } }");
        daemon.on(ControlCalls.listNodes(), "");
        daemon.on(ControlCalls.listTasks(), "");
        daemon.on(ControlCalls.updateService(), "");
        Run run = daemon.run("service scale web=4 api=x");
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err()).isEqualTo("""
            api: invalid replicas value x: expected a whole number of 0 or more
            web: service update paused: m
            """);
    }
}
