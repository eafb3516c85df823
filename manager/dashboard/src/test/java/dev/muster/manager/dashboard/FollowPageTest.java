package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.FollowedStack;
import dev.muster.api.GitSource;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.control.git.GitServer;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms with which a stack follows a repository, on a real one. */
class FollowPageTest {
    private final Managers managers = new Managers();
    private UserRole role = UserRole.ADMIN;

    @TempDir
    private Path directory;

    @AutoClose
    private GitServer server;

    @BeforeEach
    void serve() throws IOException {
        server = new GitServer(directory);
        commit("web:1");
    }

    private void commit(String image) throws IOException {
        server.commit("stack.yml", "services: {web: {image: '" + image + "', command: 'run ${KEY}'}}");
    }

    private String ask(String method, String path, Map<String, String> fields) throws IOException {
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), () -> managers.now, () -> 0);
        var context = new DashboardContext(
                new Views(managers::state, usage),
                Map::of,
                () -> managers.control,
                "n1",
                () -> Contacts.withLeader("n1"),
                () -> managers.now);
        var router = Actions.addTo(
                new Router(new Gate(_ -> new HttpCaller("root", role, ""))), () -> managers.control, () -> {});
        var exchange = new AskedExchange(method, path, Map.of(), new JsonMapper().writeValueAsString(fields));
        new Pages(new PageCache(context), context).addTo(router).handle(exchange);
        return exchange.answer();
    }

    private String page(String path) throws IOException {
        return ask("GET", "/view/" + path, Map.of());
    }

    private String act(String action, Map<String, String> fields) throws IOException {
        return ask("POST", "/do/" + action, fields);
    }

    private Map<String, String> form(String path) throws IOException {
        String form = RenderedForm.form(page(path), "data-follow");
        return RenderedForm.fields(form.replaceAll("<input type=\"checkbox\"(?![^>]* checked)[^>]*>", ""));
    }

    /** Adds what the plan's button sends. */
    private Map<String, String> previewed(Map<String, String> form) throws IOException {
        String plan = act("plan-follow", form);
        assertThat(plan).doesNotContain("swordfish");
        var sent = new HashMap<>(form);
        sent.put("previewed", plan.replaceFirst("(?s).*name=\"previewed\" value=\"([^\"]*).*", "$1"));
        return sent;
    }

    private Map<String, String> filled() throws IOException {
        var form = form("stacks");
        form.putAll(Map.of(
                "stack",
                "shop",
                "url",
                server.url(),
                "files",
                "stack.yml",
                "variables",
                "KEY=swordfish\nB=2",
                "prune",
                "1"));
        return form;
    }

    private FollowedStack stored() {
        return FollowedStacks.named(managers.state(), "shop").orElseThrow();
    }

    @Test
    void deploysOnlyTheCommitAndTheSettingsThatWerePreviewed() throws IOException {
        assertThat(act("plan-follow", filled())).contains("shop_web", "is created", "without TLS");
        var old = previewed(filled());
        var edited = new HashMap<>(old);
        edited.remove("prune");
        assertThatThrownBy(() -> act("follow-stack", edited)).hasMessageContaining("settings have changed");
        commit("web:2");
        assertThatThrownBy(() -> act("follow-stack", old)).hasMessageContaining("a new commit since the preview");
        assertThat(managers.state().services()).isEmpty();

        assertThat(act("follow-stack", previewed(filled()))).contains("/stacks/shop");
        assertThat(stored().getSource())
                .isEqualTo(GitSource.newBuilder()
                        .setUrl(server.url())
                        .addFiles("stack.yml")
                        .putVariables("KEY", "swordfish")
                        .putVariables("B", "2")
                        .setPrune(true)
                        .build());
    }

    @Test
    void theFormKeepsVariablesWithoutShowingTheirValues() throws IOException {
        act("follow-stack", previewed(filled()));
        var form = form("stacks/shop");
        assertThat(form.toString()).doesNotContain("swordfish");
        assertThat(act("plan-follow", form)).contains("This changes nothing.").doesNotContain("previewed");

        form.putAll(Map.of("unset.B", "1", "variables", "C=3"));
        act("follow-stack", previewed(form));
        assertThat(stored().getSource().getVariablesMap()).isEqualTo(Map.of("KEY", "swordfish", "C", "3"));

        form.put("variables", "KEY=barracuda");
        assertThat(act("plan-follow", form)).contains("${KEY}", "(new value)").doesNotContain("swordfish", "barracuda");

        form.put("variables", "swordfish");
        assertThatThrownBy(() -> act("plan-follow", form))
                .hasMessageContaining("NAME=VALUE")
                .hasMessageNotContaining("swordfish");
    }

    @Test
    void checksNowShowsTheWebhookAndStops() throws IOException {
        act("follow-stack", previewed(filled()));
        var shop = Map.of("stack", "shop");
        act("check-repository", shop);
        assertThat(stored().getCheckRequested()).isTrue();

        assertThat(page("stacks/shop")).doesNotContain(stored().getWebhookToken());
        assertThat(act("show-webhook", shop)).contains("/webhook/" + stored().getWebhookToken());
        assertThat(managers.state().audit().values())
                .anyMatch(entry -> entry.getAction().equals("ShowWebhook"));

        act("unfollow-stack", shop);
        assertThat(page("stacks/shop"))
                .contains("shop_web", "Follow a repository…")
                .doesNotContain("check-now");
    }

    @Test
    void aStackThatHasNeverBeenDeployedSaysWhy() throws IOException {
        var stack = FollowedStack.newBuilder().setId("shop");
        stack.getSourceBuilder()
                .setUrl("https://git.test/<x-url>\"&")
                .setBranch("<x-branch>")
                .addFiles("</textarea><x-file>")
                .putVariables("\"><x-name>", "v");
        stack.getFailureBuilder().setError("access was refused");
        managers.log.propose(
                new ChangeSetBuilder(managers.now, "test").create(stack.build()).build());

        assertThat(page("stacks")).contains("/stacks/shop");
        assertThat(page("stacks/shop"))
                .contains("No commit has been deployed yet.", "Access was refused.")
                .doesNotContain("<x-url", "<x-branch", "<x-file", "\"><x-name");
        role = UserRole.DEPLOYER;
        assertThat(page("stacks/shop")).contains("Access was refused.").doesNotContain("x-name", "data-follow");
    }
}
