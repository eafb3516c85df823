package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Names;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.Stack;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.recipe.Recipe;
import dev.muster.manager.dashboard.view.volume.VolumesView;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A recipe becomes an ordinary stack, and never touches one that exists. */
class RecipeActionsTest extends PagesScenario {
    private static final Path EXAMPLES = Path.of("../../deploy/examples");

    private Map<String, String> form(String recipe, String stack) throws IOException {
        var fields = RenderedForm.fields(RenderedForm.form(page("recipes/" + recipe), "id=\"recipe\""));
        fields.put("stack", stack);
        fields.replace("host", " " + stack + ".Example.com");
        return fields;
    }

    private String post(String action, Map<String, String> fields) throws IOException {
        return ask("POST", "/do/" + action, new JsonMapper().writeValueAsString(fields));
    }

    private Map<String, String> planned(String recipe, String stack) throws IOException {
        String plan = post("plan-recipe", form(recipe, stack));
        assertThat(plan).contains("Create the stack " + stack + "?");
        return RenderedForm.fields(RenderedForm.form(plan, "/do/deploy-recipe"));
    }

    private String deploy(String recipe, String stack) throws IOException {
        return post("deploy-recipe", planned(recipe, stack));
    }

    private String password(String secret) {
        return cluster.state()
                .secretNamed(secret)
                .orElseThrow()
                .getSpec()
                .getData()
                .toStringUtf8();
    }

    private Stack shop() {
        return control.stacks().stored("shop").lastDeploy();
    }

    @Test
    void thePlanChangesNothingAndSaysWhatTheClusterLacks() throws IOException {
        var before = cluster.state();

        assertThat(page("recipes/app")).contains("Turn on certificates…", "Set a backup target…");
        assertThat(post("plan-recipe", form("app", "shop")))
                .contains("shop_web", "shop_db_password", "Set up certificates", "Set a backup target");
        assertThat(cluster.state().version()).isEqualTo(before.version());
    }

    @Test
    void theStoredFileHasCommentsAndValuesButNoPassword() throws IOException {
        String answer = deploy("app", "shop");

        String password = password("shop_db_password");
        assertThat(password).matches("[0-9a-f]{32}");
        assertThat(answer).contains(password);
        assertThat(shop().getFromEditor()).isTrue();
        assertThat(shop().getFiles(0).getText())
                .startsWith("# A web application")
                .contains("muster.route: \"shop.example.com,port=80\"", "image: \"nginx:alpine\"")
                .doesNotContain("$");
        assertThat(shop().toString() + cluster.state().audit() + page("stacks/shop") + page("stacks/shop/deploy"))
                .doesNotContain(password);
        deploy("app", "blog");
        assertThat(password("blog_db_password")).isNotEqualTo(password);
    }

    @Test
    void laterDeploysFromTheEditorKeepThePassword() throws IOException {
        deploy("app", "shop");
        String password = password("shop_db_password");
        var editor = new Deployment(new Calls(control, HttpCaller.ROOT));

        for (String port : new String[] {"port=81", "port=82"}) {
            String file = shop().getFiles(0).getText().replaceFirst("port=[0-9]+", port);
            var fields = new HashMap<>(Map.of("stack", "shop", "prune", "1", "file", file));
            var plan = editor.preview(new Form(fields)).plan();
            assertThat(plan.changes()).extracting(PlanView.Change::name).containsExactly("shop_web");
            fields.put("previewed", plan.previewed());
            editor.deploy(new Form(fields));
        }

        assertThat(password("shop_db_password")).isEqualTo(password);
    }

    @Test
    void aSecondRunIsRefused() throws IOException {
        var planned = planned("app", "shop");
        var before = cluster.state();
        post("deploy-recipe", planned);
        String password = password("shop_db_password");

        assertThat(post("plan-recipe", form("app", "shop")))
                .contains("The stack shop exists already")
                .doesNotContain("<form");
        assertThatThrownBy(() -> post("deploy-recipe", planned)).hasMessageContaining("exists already");
        // A manager whose state lacks the first run.
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), cluster::now, () -> 0);
        var view = new Views(() -> before, usage).of(HttpCaller.ROOT);
        var behind = new RecipeActions(new Calls(control, HttpCaller.ROOT), view, new SecureRandom());
        assertThatThrownBy(() -> behind.deploy(new Form(planned))).hasMessageContaining("since the preview");
        assertThat(password("shop_db_password")).isEqualTo(password);
    }

    @Test
    void aRemovalSaysFirstThatThePasswordIsDeleted() throws IOException {
        deploy("app", "shop");
        String warning = "It also deletes shop_db_password.";

        var answer = control.stacks()
                .remove(RemoveStackRequest.newBuilder()
                        .setNamespace("shop")
                        .setAskFirst(true)
                        .build());

        assertThat(answer.getOnlyCopiesList()).anyMatch(text -> text.startsWith(warning));
        assertThat(password("shop_db_password")).isNotEmpty();
        assertThat(page("stacks/shop")).contains(warning);
    }

    private String removeShop() {
        var answer = control.stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace("shop").build());
        cluster.run(Duration.ofMinutes(2));
        return answer.getKept();
    }

    @Test
    void aRemovalKeepsTheFileAndThePasswordWhileTheVolumeExists() throws IOException {
        deploy("app", "shop");
        cluster.run(Duration.ofSeconds(30));
        String password = password("shop_db_password");
        var byId = RemoveSecretRequest.newBuilder()
                .setId(cluster.state()
                        .secretNamed("shop_db_password")
                        .orElseThrow()
                        .getId())
                .setFromDocker(true);

        assertThat(removeShop()).contains("are kept while its volume shop_db exists");
        assertThat(removeShop()).isNotEmpty();
        assertThatThrownBy(() -> control.secrets().remove(byId.build())).hasMessageContaining("by its name");

        assertThat(cluster.state().services()).isEmpty();
        assertThat(cluster.state().stacks()).containsKey("shop");
        assertThat(password("shop_db_password")).isEqualTo(password);
        assertThat(page("stacks/shop")).contains("postgres");
    }

    @Test
    void theVolumeOfARemovedStackDoesNotMeetANewPassword() throws IOException {
        var planned = planned("app", "shop");
        post("deploy-recipe", planned);
        cluster.run(Duration.ofSeconds(30));
        cluster.replace(cluster.state().stacks().get("shop").toBuilder()
                .setFromEditor(false)
                .build());
        removeShop();

        assertThat(post("plan-recipe", form("app", "shop")))
                .contains("would not accept a new password", "href=\"/volumes/shop_db\"")
                .doesNotContain("<form");
        assertThatThrownBy(() -> post("deploy-recipe", planned)).hasMessageContaining("The volume shop_db");
        assertThat(deploy("app", "sho")).contains("is being deployed");
    }

    @ParameterizedTest
    @CsvSource({
        "stack, my shop, name has letters",
        "stack, ' ', name has letters",
        "host, https://shop.example.com, Enter a host name",
        "host, 'shop.example.com,tls=off', Enter a host name",
        "image, 'nginx\" # <b>', Enter an image",
        "host, *.example.com, Enter a host name",
        "image, $IMAGE, Enter an image",
        "port, 65536, Enter a port",
        "port, http, Enter a port"
    })
    void aWrongValueIsRefused(String field, String value, String advice) throws IOException {
        var fields = planned("app", "shop");
        fields.put(field, value);

        assertThat(post("plan-recipe", fields)).contains(advice).doesNotContain("<form");
        assertThatThrownBy(() -> post("deploy-recipe", fields)).hasMessageContaining(advice);
    }

    @Test
    void onlyWhatWasPlannedIsDeployed() throws IOException {
        var fields = planned("app", "shop");
        fields.put("host", "other.example.com");

        assertThatThrownBy(() -> post("deploy-recipe", fields)).hasMessageContaining("changed since the preview");
        assertThat(cluster.state().services()).isEmpty();
    }

    @Test
    void aRecipeForThreeNodesIsNotOfferedOnOne() throws IOException {
        String reason = "Needs 3 active nodes, and the cluster has 1";

        assertThat(page("recipes")).contains(reason, "/recipes/app").doesNotContain("/recipes/redis");
        assertThat(post("plan-recipe", form("redis", "cache"))).contains(reason).doesNotContain("<form");
    }

    @ParameterizedTest
    @EnumSource(Recipe.class)
    void eachRecipeRunsOnAsManyNodesAsItAsksForAndKnowsItsVolumes(Recipe recipe) throws IOException {
        for (int i = 2; i <= recipe.nodes(); i++) {
            cluster.put(Specs.node("node" + i).build());
        }

        deploy(recipe.folder(), "shop");
        cluster.run(Duration.ofMinutes(1));

        assertThat(cluster.state().tasks().values())
                .isNotEmpty()
                .allMatch(task -> !task.getNodeId().isEmpty());
        var model = PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now());
        assertThat(VolumesView.of(model, new Query(new TreeMap<>())).volumes().rows())
                .hasSize(recipe.nodes())
                .allMatch(volume -> recipe.mounts("shop", volume.name()));
        assertThat(cluster.state().secrets().values().stream().map(Names::of))
                .containsExactlyElementsOf(
                        recipe.passwords().stream().map(key -> "shop_" + key).toList());
    }

    @Test
    void theExamplesThatNeedNoBuildAreOfferedAsTheyAre() throws IOException {
        try (var folders = Files.list(EXAMPLES)) {
            for (Path folder : folders.filter(one -> Files.exists(one.resolve("stack.yml")))
                    .toList()) {
                String name = EXAMPLES.relativize(folder).toString();
                String file = Files.readString(folder.resolve("stack.yml"));
                if (file.contains(" build: ")) {
                    assertThat(Recipe.named(name)).isEmpty();
                    assertThat(page("recipes")).contains("<code>" + name + "</code>");
                } else {
                    assertThat(Recipe.named(name).orElseThrow().read("stack.yml"))
                            .isEqualTo(file);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(UserRole.class)
    void onlyOperatorsAndAdminsCreateAStack(UserRole caller) throws IOException {
        var fields = planned("app", "shop");
        role = caller;

        if (caller.includes(UserRole.OPERATOR)) {
            assertThat(post("deploy-recipe", fields)).contains("is being deployed");
            return;
        }
        for (String action : new String[] {"plan-recipe", "deploy-recipe"}) {
            assertThatThrownBy(() -> post(action, fields))
                    .isInstanceOfSatisfying(
                            HttpFailure.class,
                            failure -> assertThat(failure.status()).isEqualTo(403));
        }
        assertThat(cluster.state().services()).isEmpty();
    }
}
