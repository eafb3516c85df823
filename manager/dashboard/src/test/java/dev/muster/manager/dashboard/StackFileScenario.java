package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.Service;
import dev.muster.api.Stack;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.service.ServiceView;
import java.util.HashMap;
import java.util.Map;

/** The stack {@code shop}, which is deployed in the editor and then changed by forms. */
abstract class StackFileScenario {
    final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);
    private final Deployment deployment = new Deployment(new Calls(cluster.control, HttpCaller.ROOT));

    StackFileScenario() {
        var ingress = CreateNetworkRequest.newBuilder();
        ingress.getSpecBuilder().setIngress(true).getAnnotationsBuilder().setName("ingress");
        cluster.control.networks().create(ingress.build());
    }

    void createSecret(String name) {
        var request = CreateSecretRequest.newBuilder();
        request.getSpecBuilder()
                .setData(ByteString.copyFromUtf8("x"))
                .getAnnotationsBuilder()
                .setName(name);
        cluster.control.secrets().create(request.build());
    }

    private static Map<String, String> editor(String... files) {
        var fields = new HashMap<>(Map.of("stack", "shop", "variable.PASSWORD", "hunter22"));
        for (int i = 0; i < files.length; i++) {
            fields.put("file" + (i == 0 ? "" : i + 1), files[i]);
        }
        return fields;
    }

    PlanView preview(String... files) {
        return deployment.preview(new Form(editor(files))).plan();
    }

    void deploy(String... files) {
        var plan = preview(files);
        assertThat(plan.previewed()).as("%s%n%s", plan, files[0]).isNotEmpty();
        var fields = editor(files);
        fields.put("previewed", plan.previewed());
        deployment.deploy(new Form(fields));
    }

    String file() {
        return file(0);
    }

    String file(int index) {
        return cluster.state()
                .stacks()
                .getOrDefault("shop", Stack.getDefaultInstance())
                .getFiles(index)
                .getText();
    }

    Service web() {
        return cluster.state().serviceNamed("shop_web").orElseThrow();
    }

    /** The start of the fields of a stored row. */
    static String row(String list, String key) {
        return list + "." + Integer.toHexString(key.hashCode()) + "-1.";
    }

    String page(String path) {
        cluster.now = cluster.now.plusSeconds(5);
        return RenderedForm.text(
                Managers.ask(manager, "GET", "/view/" + path, session, "").answer());
    }

    String post(String action, Map<String, String> fields) {
        cluster.now = cluster.now.plusSeconds(5);
        return Managers.post(manager, session, action, fields);
    }

    Map<String, String> ofWeb(Map<String, String> typed) {
        var fields = new HashMap<>(ServiceView.fields(web()));
        fields.putAll(typed);
        return fields;
    }

    String plan(Map<String, String> typed) {
        return post("plan-change", ofWeb(typed));
    }

    /** Applies the plan, and returns the answer. */
    String save(String plan) {
        assertThat(plan).contains("form-save");
        return post(plan.contains("/do/change") ? "change" : "volume-settings", RenderedForm.fields(plan));
    }
}
