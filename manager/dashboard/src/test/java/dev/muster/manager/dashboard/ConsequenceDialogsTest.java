package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.service.ServiceView;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsequenceDialogsTest {
    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);

    private String get(String address) {
        return Managers.ask(manager, "GET", address, session, "").answer();
    }

    private String post(String action, Map<String, String> fields) {
        return Managers.ask(
                        manager,
                        "POST",
                        "/do/" + action,
                        session,
                        new JsonMapper().valueToTree(fields).toString())
                .answer();
    }

    private Map<String, String> form(String page, Map<String, String> typed) {
        var fields = RenderedForm.fields(RenderedForm.form(get("/view/" + page + "/settings"), "service-form"));
        fields.putAll(typed);
        return fields;
    }

    @Test
    void theStackEditorAndTheDialogsSayThatWhatFormsHaveAddedIsLost() {
        var ingress = CreateNetworkRequest.newBuilder();
        ingress.getSpecBuilder().setIngress(true).getAnnotationsBuilder().setName("ingress");
        cluster.control.networks().create(ingress.build());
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
}
