package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.Node;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Volume;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.storage.FilledVolumes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsequenceDialogsTest {
    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);

    private String get(String address) {
        return Managers.ask(manager, "GET", address, session, "").answer();
    }

    private String post(String action, Map<String, String> fields) {
        return Managers.post(manager, session, action, fields);
    }

    private Map<String, String> form(String page, Map<String, String> typed) {
        var fields = RenderedForm.fields(RenderedForm.form(get("/view/" + page + "/settings"), "service-form"));
        fields.putAll(typed);
        return fields;
    }

    @BeforeEach
    void ingress() {
        var ingress = CreateNetworkRequest.newBuilder();
        ingress.getSpecBuilder().setIngress(true).getAnnotationsBuilder().setName("ingress");
        cluster.control.networks().create(ingress.build());
    }

    @Test
    void theStackEditorAndTheDialogsSayThatWhatFormsHaveAddedIsLost() {
        var file = new HashMap<>(Map.of(
                "stack",
                "shop",
                "file",
                "{services: {app: {image: app, volumes: ['data:/data']}}, volumes: {data: {}}}"));
        String previewed = post("preview", file).replaceFirst("(?s).*name=\"previewed\" value=\"([^\"]+)\".*", "$1");
        post("deploy", FormFields.with(file, "previewed", previewed));
        post(
                "change",
                RenderedForm.fields(
                        post("plan-change", form("services/shop_app", Map.of("route.new1.host", "app.example.com")))));
        post(
                "volume-settings",
                RenderedForm.fields(
                        post("plan-volume-settings", form("volumes/shop_data", Map.of("muster.backup", "@daily")))));
        String[] losses = {"shop_data is no longer backed up.", "app.example.com is no longer served."};

        assertThat(post("preview", file))
                .containsSubsequence(
                        "It takes 2 things away.",
                        losses[0],
                        losses[1],
                        "add these lines",
                        "muster.route: app.example.com",
                        "muster.backup: ",
                        "@daily",
                        "<table");
        assertThat(get("/view/stacks/shop")).containsSubsequence(losses);
        assertThat(get("/view/services/shop_app")).containsSubsequence(losses);
        var service = cluster.state().serviceNamed("shop_app").orElseThrow();
        assertThat(post("plan-rollback", FormFields.with(ServiceView.fields(service), "revision", "1")))
                .contains(losses[0]);
    }

    private void deploy(String file) {
        var fields = Map.of("stack", "shop", "file", file);
        String previewed = post("preview", fields).replaceFirst("(?s).*name=\"previewed\" value=\"([^\"]+)\".*", "$1");
        post("deploy", FormFields.with(fields, "previewed", previewed));
    }

    private Service app() {
        return cluster.state().serviceNamed("shop_app").orElseThrow();
    }

    @Test
    void scalingStoppingAndRemovingListTheirConsequencesFirst() {
        deploy("""
            services:
              app:
                image: app
                volumes: ['data:/data']
                deploy: {replicas: 2, labels: {muster.route: app.example.com}}
            volumes: {data: {name: 'data{{.Task.Slot}}'}}
            """);
        var before = app();
        var homes = new ChangeSetBuilder(cluster.now, "test");
        for (String name : List.of("data1", "data2")) {
            homes.create(
                    Volume.newBuilder().setId(name).setName(name).setHome("elm").build());
        }
        cluster.log.propose(homes.build());
        var marked = Map.of("services", before.getId() + ":1");
        String idle = "app.example.com has no task left to answer its requests.";

        assertThat(post("plan-scale", Map.of("id", before.getId(), "replicas", "1")))
                .contains("keeps only 1 of its 2 members", "data2 keeps its data, but is no longer used by shop_app.")
                .doesNotContain("data1", idle);
        assertThat(post("plan-scale", Map.of("id", before.getId(), "replicas", "0")))
                .containsSubsequence(idle, "data1", "data2");
        assertThat(post("plan-stop-services", marked)).contains(idle);
        assertThat(get("/view/services/shop_app")).contains(idle);
        assertThat(post("plan-remove-services", marked))
                .containsSubsequence("app.example.com is no longer served.", "data1 keeps its data");
        assertThat(app()).isEqualTo(before);
    }

    private Map<String, String> database(String volume) {
        return new HashMap<>(Map.of(
                "stack",
                "shop",
                "file",
                "{services: {app: {image: app, volumes: ['data:/data']}}, volumes: {data: {name: " + volume + "}}}"));
    }

    private void deployWithData() {
        deploy(database("first").getOrDefault("file", ""));
        var node = Node.newBuilder().setId("elm").build();
        cluster.log.propose(
                new ChangeSetBuilder(cluster.now, "test").create(node).build());
        FilledVolumes.writtenBy(app(), cluster.state(), "elm", cluster.now, "first")
                .forEach(cluster.log::propose);
    }

    @Test
    void theEditorDeploysARiskToDataOnlyWithItsBoxTicked() {
        deployWithData();
        var fields = database("second");
        String plan = post("preview", fields);
        fields.put("previewed", plan.replaceFirst("(?s).*name=\"previewed\" value=\"([^\"]+)\".*", "$1"));

        assertThat(plan).containsPattern("name=\"accept.first\" value=\"1\" data-accept required>");
        assertThat(post("deploy", fields))
                .contains("Nothing was changed", "ticking its box")
                .doesNotContain("--accept");
        assertThat(post("deploy", FormFields.with(fields, "accept.first", "1"))).contains("is being deployed");
    }

    @Test
    void theSettingsFormAndTheRollbackDialogSendTheirBoxes() {
        deployWithData();
        var typed = form("services/shop_app", Map.of());
        typed.replaceAll((_, value) -> value.equals("first") ? "second" : value);
        String plan = post("plan-change", typed);

        assertThat(plan).contains("name=\"accept.first\" value=\"1\" form=\"form-save\"");
        assertThat(post("change", RenderedForm.fields(plan))).contains("is changed");

        FilledVolumes.writtenBy(app(), cluster.state(), "elm", cluster.now, "first", "second")
                .forEach(cluster.log::propose);
        var dialog = RenderedForm.fields(post("plan-rollback", ServiceView.fields(app())));
        assertThat(dialog).containsKey("accept.second");
        assertThat(post("rollback", dialog)).contains("rolls back");
    }

    @Test
    void theScaleDialogAsksBeforeASecondWriter() {
        deployWithData();
        var fields = FormFields.with(ServiceView.fields(app()), "replicas", "2");

        assertThat(post("plan-scale", fields)).contains("would write to", "name=\"accept.first\"");
        assertThat(post("scale", fields)).contains("This change was not made");
        assertThat(post("scale", FormFields.with(fields, "accept.first", "1"))).contains("is scaled to 2 tasks");
    }

    private void deployWithConfig() {
        var config = CreateConfigRequest.newBuilder();
        config.getSpecBuilder()
                .setData(ByteString.copyFromUtf8("old"))
                .getAnnotationsBuilder()
                .setName("c");
        cluster.control.configs().create(config.build());
        deploy("{services: {app: {image: app, configs: [c]}}, configs: {c: {external: true}}}");
    }

    @Test
    void theDialogOfAConfigSaysWhichTasksRestart() {
        deployWithConfig();
        var task = Task.newBuilder()
                .setId("t1")
                .setServiceId(app().getId())
                .setRevision(app().getRevision())
                .setSlot(1)
                .setDesiredState(TaskState.TASK_RUNNING);
        cluster.log.propose(
                new ChangeSetBuilder(cluster.now, "test").create(task.build()).build());

        assertThat(get("/view/configs/c")).contains("shop_app: 1 task restarts.");
    }

    @Test
    void aStackWhoseConfigIsGoneRollsBackWithTodaysContent() {
        deployWithConfig();
        var old = cluster.state().configNamed("c").orElseThrow();
        cluster.now = cluster.now.plusSeconds(60);
        post("replace-config", FormFields.with(FormFields.of(old.getId(), old.getMeta()), "data", "new"));
        deploy("{services: {app: {image: other}}}");
        cluster.control
                .configs()
                .remove(RemoveConfigRequest.newBuilder().setId("c@1").build());

        String dialog = post("plan-stack-rollback", Map.of("stack", "shop", "to", "1"));

        assertThat(dialog).contains("Roll back with today", "--current-content", "that shop_app had");
        assertThat(post("roll-back-stack", RenderedForm.fields(dialog))).contains("shop rolls back to deploy 1.");
        assertThat(app().getSpec().getTask().getContainer().getConfigs(0).getConfigId())
                .isEqualTo(cluster.state().configNamed("c").orElseThrow().getId());
    }
}
