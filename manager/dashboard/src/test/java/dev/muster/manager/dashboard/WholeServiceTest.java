package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.FieldChange;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.text.difference.Differences;
import dev.muster.rpc.UserRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms of a service that has only a name and an image, and of one that has everything, as their HTML has them. */
class WholeServiceTest {
    private static final String FULL = """
        annotations { name: "full" labels { key: "team" value: "<b>a" }
          labels { key: "com.docker.stack.namespace" value: "shop" } }
        replicated { replicas: 2 }
        update { parallelism: 2 delay { seconds: 3 } monitor { seconds: 9 } max_failure_ratio: 0.1 }
        rollback { parallelism: 3 }
        endpoint { ports { name: "web" published_port: 8080 target_port: 80 publish_mode: PUBLISH_HOST } }
        task {
          container {
            image: "nginx:1" command: "sh" args: "-c" args: "echo 'a b'\\nsleep 1" env: "KEY=swordfish" user: "7"
            labels { key: "tier" value: "front" }
            hooks { pre_stop { command: "drain" env: "KEY=swordfish" } }
            mounts { type: VOLUME source: "data" target: "/data"
              volume { driver { name: "local" options { key: "o" value: "password=swordfish" }
                options { key: "type" value: "cifs" } options { key: "device" value: "//files/share" } } } }
            secrets { secret_name: "one" file { name: "key" uid: "7" gid: "7" mode: 256 } }
            configs { config_name: "one" file { name: "/conf" uid: "7" gid: "7" mode: 256 } }
            healthcheck { test: "CMD" test: "test" test: "a b" interval { seconds: 90 } retries: 2 }
          }
          resources { limits { nano_cpus: 1500000000 memory_bytes: 100000001 pids: 50 } }
          restart { max_attempts: 4 window { seconds: 60 } }
          placement { constraints: "node.role==worker" spread: "node.labels.zone" max_replicas: 4 }
          networks { target: "one" aliases: "www" }
        }""";

    /** For each field: a new text, and the start of the names of the only differences that it may make. */
    private static final String EDITS = """
        image other:2 image; replicas 5 deploy.replicas; args run command; entrypoint init entrypoint
        env.value new environment.KEY; publish.published 81 ports; publish.target 81 ports; publish.protocol udp ports
        publish.mode ingress ports; mount.source other volumes./data; mount.target /other volumes
        mount.access read_only volumes./data; secret.source two secrets; secret.target other secrets.one
        config.source two configs; config.target /other configs.one; network.name two networks
        constraint.text node.role==manager deploy.placement.constraints
        placement-pref.text node.labels.rack deploy.placement.preferences
        replicas-max-per-node 9 deploy.placement.max_replicas; limit-cpu 2 deploy.resources.limits.cpus
        limit-memory 1G deploy.resources.limits.memory; limit-pids 9 deploy.resources.limits.pids
        gpus 2 deploy.resources.reservations.devices
        reserve-cpu 0.5 deploy.resources.reservations.cpus; reserve-memory 8M deploy.resources.reservations.memory
        healthcheck off healthcheck.test; health-cmd true healthcheck.test; health-interval 7s healthcheck.interval
        health-timeout 7s healthcheck.timeout; health-retries 7 healthcheck.retries
        health-start-period 7s healthcheck.start_period; health-start-interval 7s healthcheck.start_interval
        restart-condition none deploy.restart_policy.condition; restart-delay 7s deploy.restart_policy.delay
        restart-max-attempts 7 deploy.restart_policy.max_attempts; restart-window 7s deploy.restart_policy.window
        update-parallelism 7 deploy.update_config.parallelism; update-delay 7s deploy.update_config.delay
        update-order start-first deploy.update_config.order; update-monitor 7s deploy.update_config.monitor
        update-failure-action rollback deploy.update_config.failure_action
        update-max-failure-ratio 0.5 deploy.update_config.max_failure_ratio
        label.name other deploy.labels; label.value other deploy.labels.team
        container-label.name other labels; container-label.value other labels.tier
        pre_stop.command drain_now pre_stop.1.command; pre_stop.timeout 7s pre_stop.1.x-timeout
        pre_stop.user 7 pre_stop.1.user; pre_stop.dir /other pre_stop.1.working_dir""";

    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private Map<String, String> session = cluster.signIn(manager);

    @BeforeEach
    void create() throws TextFormat.ParseException {
        for (String name : List.of("one", "two")) {
            secret(name);
            var config = CreateConfigRequest.newBuilder();
            config.getSpecBuilder()
                    .setData(ByteString.copyFromUtf8("x"))
                    .getAnnotationsBuilder()
                    .setName(name);
            cluster.control.configs().create(config.build());
        }
        for (String name : List.of("one", "two", "ingress")) {
            var network = CreateNetworkRequest.newBuilder();
            network.getSpecBuilder()
                    .setIngress(name.equals("ingress"))
                    .getAnnotationsBuilder()
                    .setName(name);
            cluster.control.networks().create(network.build());
        }
        var full = TextFormat.parse(FULL, ServiceSpec.class);
        cluster.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(full).build());
        var fields = form("create");
        fields.putAll(Map.of("name", "bare", "image", "nginx:1"));
        String plan = post("plan-service", fields);
        assertThat(plan).contains("muster service create --name bare nginx:1<", "1 task starts.");
        assertThat(cluster.state().serviceNamed("bare")).isEmpty();
        assertThat(post("create-service", RenderedForm.fields(plan))).contains("bare is created");
    }

    private void secret(String name) {
        var secret = CreateSecretRequest.newBuilder();
        secret.getSpecBuilder()
                .setData(ByteString.copyFromUtf8("x"))
                .getAnnotationsBuilder()
                .setName(name);
        cluster.control.secrets().create(secret.build());
    }

    private String page(String path) {
        return Managers.ask(manager, "GET", "/view/" + path, session, "").answer();
    }

    private Map<String, String> form(String path) {
        return RenderedForm.fields(RenderedForm.form(page(path), "service-form"));
    }

    private String post(String action, Map<String, String> fields) {
        String body = new JsonMapper().valueToTree(fields).toString();
        return Managers.ask(manager, "POST", "/do/" + action, session, body).answer();
    }

    private String plan(String service, Map<String, String> typed) {
        var fields = form("services/" + service + "/change");
        fields.putAll(typed);
        return post("plan-change", fields);
    }

    private Map<String, String> dialog(String service, String action) {
        return RenderedForm.fields(RenderedForm.form(page("services/" + service), action + "\""));
    }

    private ServiceSpec spec(String service) {
        return cluster.state().serviceNamed(service).orElseThrow().getSpec();
    }

    private List<String> changesSince(ServiceSpec before) {
        return new Differences(id -> id, true)
                .between(before, spec(before.getAnnotations().getName())).stream()
                        .map(FieldChange::getField)
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bare", "full"})
    void eachFieldChangesOnlyItself(String service) {
        Map<String, String[]> edits = new HashMap<>();
        for (String edit : EDITS.split("; |\n", -1)) {
            edits.put(edit.substring(0, edit.indexOf(' ')), edit.split(" ", -1));
        }
        ServiceSpec before = spec(service);
        var names = form("services/" + service + "/change").keySet();
        assertThat(names.removeAll(List.of("id", "version"))).isTrue();
        // LabelFormsTest has these.
        names.removeIf(name -> name.startsWith("muster.") || name.equals("newest-image"));
        assertThat(names).hasSize(service.equals("full") ? edits.size() : 28);
        for (String name : names) {
            String[] edit = edits.get(name.replaceFirst("\\..*\\.", "."));
            String plan = plan(service, Map.of(name, edit[1].replace('_', ' ')));
            assertThat(plan).as(name).contains("form-save").doesNotContain("swordfish");
            assertThat(spec(service)).isEqualTo(before);
            assertThat(post("change", RenderedForm.fields(plan))).as(name).contains("is changed");
            assertThat(changesSince(before)).as(name).isNotEmpty().allMatch(field -> field.startsWith(edit[2]));
            if (service.equals("full")) {
                assertThat(spec(service).toString())
                        .as(name)
                        .contains("password=swordfish", "command: \"drain\"", "aliases: \"www\"", "name: \"web\"")
                        .doesNotContain("uid: \"0\"");
                assertThat(spec(service)
                                .getTask()
                                .getContainer()
                                .getHooks()
                                .getPreStop(0)
                                .getEnvList())
                        .containsExactly("KEY=swordfish");
            }
            var back = UpdateServiceRequest.newBuilder().setId(service).setSpec(before);
            long version = cluster.state()
                    .serviceNamed(service)
                    .orElseThrow()
                    .getMeta()
                    .getVersion();
            cluster.control.services().update(back.setVersion(version).build());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bare", "full"})
    void untouchedFormsChangeNothing(String service) {
        ServiceSpec before = spec(service);
        assertThat(plan(service, Map.of())).contains("This changes nothing");
        assertThat(post("change", form("services/" + service + "/change"))).contains("This changes nothing");
        assertThat(post("scale", dialog(service, "scale"))).contains("This changes nothing");
        assertThat(spec(service)).isEqualTo(before);

        var scale = dialog(service, "scale");
        scale.put("replicas", "3");
        post("scale", scale);
        assertThat(changesSince(before)).containsExactly("deploy.replicas");
        post("restart", dialog(service, "restart"));
        assertThat(changesSince(before)).containsExactly("deploy.replicas", "forced restarts");
    }

    private void change(String service, Map<String, String> typed) {
        assertThat(post("change", RenderedForm.fields(plan(service, typed)))).contains("is changed");
    }

    private void signInAsDeployer() {
        var given = cluster.sessions.startExternal("oidc:ann", UserRole.DEPLOYER, cluster.now);
        session = Map.of("Cookie", given.cookie(), "Muster-Key", given.key());
    }

    private ServiceSpec create(String name, String mode, String container) throws TextFormat.ParseException {
        cluster.control
                .services()
                .create(TextFormat.parse(
                        "spec { annotations { name: '" + name + "' } " + mode
                                + " task { container { image: 'nginx:1' env: 'KEY=swordfish' " + container + " } } }",
                        CreateServiceRequest.class));
        return spec(name);
    }

    @Test
    void aDeployerChangesOnlyTheImageAndTheReplicas() throws TextFormat.ParseException {
        ServiceSpec before = create(
                "web",
                "",
                "mounts { type: VOLUME source: 'own' target: '/data' } secrets { secret_name: 'one' file { name: 'key' uid: '0' gid: '0' } }");
        signInAsDeployer();
        assertThat(form("services/web/change")).containsOnlyKeys("id", "version", "image", "newest-image", "replicas");
        assertThat(plan("web", Map.of("limit-cpu", "1"))).contains("needs the role operator");
        assertThat(plan("web", Map.of("image", "nginx:2")))
                .contains("form-save")
                .doesNotContain("swordfish");
        change("web", Map.of("image", "nginx:2", "replicas", "3"));
        assertThat(changesSince(before)).containsExactlyInAnyOrder("image", "deploy.replicas");
    }

    @Test
    void aDeployerOnlyScalesAServiceWithABindMount() throws TextFormat.ParseException {
        ServiceSpec before = create("web", "", "mounts { type: BIND source: '/srv' target: '/srv' }");
        signInAsDeployer();
        assertThat(plan("web", Map.of("image", "nginx:2"))).contains("needs the role operator, because the service");
        change("web", Map.of("replicas", "3"));
        assertThat(changesSince(before)).containsExactly("deploy.replicas");
    }

    @ParameterizedTest
    @ValueSource(strings = {"global {}", "global_job {}", "replicated_job { max_concurrent: 2 total_completions: 3 }"})
    void otherModesStayAsTheyAre(String mode) throws TextFormat.ParseException {
        var expected = create("web", mode, "").toBuilder();
        var fields = form("services/web/change");
        assertThat(fields.containsKey("replicas")).isEqualTo(!mode.startsWith("global"));
        assertThat(fields.containsKey("update-order")).isEqualTo(!mode.contains("job"));
        assertThat(plan("web", Map.of())).contains("This changes nothing");
        change("web", Map.of("image", "nginx:2"));
        expected.getTaskBuilder().getContainerBuilder().setImage("nginx:2");
        assertThat(spec("web")).isEqualTo(expected.build());
    }

    @Test
    void theDialogsStopAndStartChangeNothingElse() {
        var before = cluster.state().serviceNamed("full").orElseThrow();
        signInAsDeployer();
        assertThat(post("stop", dialog("full", "stop"))).contains("is being stopped");
        assertThat(cluster.state().serviceNamed("full").orElseThrow().hasStopped())
                .isTrue();
        assertThat(post("start", dialog("full", "start"))).contains("is being started");
        var after = cluster.state().serviceNamed("full").orElseThrow();
        assertThat(after.toBuilder().setMeta(before.getMeta()).build()).isEqualTo(before);
    }

    @Test
    void mistakesAndRefusalsAreNamedAtTheirFields() {
        assertThat(plan("bare", Map.of("limit-memory", "much", "mount.new1.source", "data")))
                .contains("\"limit-memory\">expected a size", "\"mount.new1.target\">this is required");
        assertThat(plan("bare", Map.of("limit-memory", "1K", "replicas", "2"))).contains("data-field=\"limit-memory\"");
        assertThat(plan("bare", Map.of("secret.new1.source", "gone"))).contains("\"secret.new1\">secret not found");
        assertThat(post("plan-service", Map.of("name", "full", "image", "nginx")))
                .contains("\"name\">name conflicts");
    }

    @Test
    void aPlanIsAppliedExactlyOrRefused() {
        var planned = RenderedForm.fields(plan("bare", Map.of("secret.new1.source", "two")));
        cluster.control
                .secrets()
                .remove(RemoveSecretRequest.newBuilder().setId("two").build());
        secret("two");
        assertThat(post("change", planned)).contains("The plan is out of date");
        planned = RenderedForm.fields(plan("bare", Map.of("secret.new1.source", "two")));
        post("restart", dialog("bare", "restart"));
        assertThat(post("change", planned)).contains("has changed since");
        assertThat(spec("bare").getTask().getContainer().getSecretsList()).isEmpty();
    }

    @Test
    void rowsAreAddedAndRemovedWithTheirCommand() {
        String row = "env." + Integer.toHexString("KEY".hashCode()) + "-1";
        String plan = plan("full", Map.of(row + ".remove", "1", "env.new1.name", "A", "env.new1.value", "b c"));
        assertThat(RenderedForm.text(plan))
                .contains("muster service update --env-rm KEY --env-add 'A=b c' full<", "/stacks/shop/deploy");
        post("change", RenderedForm.fields(plan));
        assertThat(spec("full").getTask().getContainer().getEnvList()).containsExactly("A=b c");
    }

    @Test
    void pagesHaveNoValuesAndNoMarkupOfUsers() {
        for (String path : List.of("services/full", "services/full/tasks")) {
            assertThat(page(path)).doesNotContain("swordfish", "<b>a");
        }
        for (String path : List.of("services/full/releases", "services/full/change")) {
            assertThat(page(path)).contains("KEY", "&lt;b").doesNotContain("swordfish", "<b>a");
        }
    }
}
