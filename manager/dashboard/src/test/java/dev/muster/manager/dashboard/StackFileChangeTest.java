package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.RollBackStackRequest;
import dev.muster.manager.dashboard.form.StackFileEdit;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A form changes the stack's file too, or the lines that the file lacks stay visible. */
class StackFileChangeTest extends StackFileScenario {
    private static final String UNSAVED = "Not in the stack file";
    private static final Map<String, String> ROUTE =
            Map.of("route.new1.host", "shop.example.com", "route.new1.port", "80");
    private static final String FILE = """
        # The shop.
        services:
          web:
            image: nginx:1 # stable
            environment:
              PASSWORD: ${PASSWORD}
            volumes:
              - data:/data

        volumes:
          data: # uploads
        """;

    @Test
    void aRouteAndBackupsOutlastTheNextDeploy() {
        deploy(FILE);

        String plan = plan(ROUTE);
        save(plan);
        var volume = new HashMap<>(Map.of("volume", "shop_data", "source.0", "shop_data", "muster.backup", "@daily"));
        volume.putAll(Map.of(
                "service.0", web().getId(), "version.0", "" + web().getMeta().getVersion()));
        save(post("plan-volume-settings", volume));

        assertThat(plan)
                .contains("stack.yml changes too", "<ins>    deploy:</ins>")
                .doesNotContain("will undo", "hunter22");
        assertThat(file()).isEqualTo("""
            # The shop.
            services:
              web:
                image: nginx:1 # stable
                environment:
                  PASSWORD: ${PASSWORD}
                volumes:
                  - data:/data
                deploy:
                  labels:
                    muster.route: shop.example.com,port=80

            volumes:
              data: # uploads
                labels:
                  muster.backup: '@daily'
            """);
        assertThat(preview(file()).changes()).isEmpty();
        assertThat(page("stacks/shop")).contains("(by a form)", "changed at").doesNotContain(UNSAVED);
    }

    @Test
    void theDialogsForScalingAndForTheImageChangeItToo() {
        deploy(FILE);

        assertThat(post("plan-scale", ofWeb(Map.of("replicas", "3")))).contains("stack.yml changes too.");
        post("scale", ofWeb(Map.of("replicas", "3")));
        post("image", ofWeb(Map.of("image", "nginx:2")));

        assertThat(file()).contains("    image: nginx:2 # stable\n", "    deploy:\n      replicas: 3\n");
        assertThat(preview(file()).changes()).isEmpty();
    }

    @Test
    void aRollbackReturnsToWhatAFormHasSaved() {
        deploy(FILE);
        save(plan(ROUTE));
        String withRoute = file();
        var back = RollBackStackRequest.newBuilder().setName("shop");

        cluster.control.stacks().rollBack(back.setTo(1).build());
        assertThat(file()).isEqualTo(FILE);
        assertThat(web().getSpec().getAnnotations().getLabelsMap()).doesNotContainKey("muster.route");
        cluster.control.stacks().rollBack(back.setTo(2).build());

        assertThat(file()).isEqualTo(withRoute);
        assertThat(preview(withRoute).changes()).isEmpty();
        assertThat(page("stacks/shop")).contains("Changed shop_web: route").doesNotContain(UNSAVED);
    }

    @Test
    void entriesOfListsAreChangedInTheirPlace() {
        deploy("""
            services:
              api: {image: api, networks: [back, side]}
              web:
                image: nginx:1
                ports:
                  - 8080:80 # public
                  - 53:53/udp
                networks:
                  default:
                    aliases: [www]
                  side:
                volumes: ['files:/files']
            networks: {back: {}, side: {}}
            volumes:
              files:
                name: uploads
            """);

        save(plan(Map.of(row("publish", "8080:80") + "published", "9090")));
        save(plan(Map.of(row("publish", "53:53/udp") + "remove", "1")));
        save(plan(Map.of(row("network", "shop_side") + "remove", "1", "network.new1.name", "shop_back")));
        save(plan(Map.of("volume." + Integer.toHexString("uploads".hashCode()) + ".muster.standby", "1m")));

        assertThat(file()).contains("""
                ports:
                  - 9090:80 # public
                networks:
                  default:
                    aliases: [www]
                  back: {}
                volumes: ['files:/files']
            networks: {back: {}, side: {}}
            volumes:
              files:
                name: uploads
                labels:
                  muster.standby: 1m
            """);
        assertThat(preview(file()).changes()).isEmpty();
    }

    @Test
    void aVariableStaysAndThePageHidesTheNewValue() {
        deploy(FILE);

        String plan = plan(Map.of(row("env", "PASSWORD") + "value", "swordfish"));

        assertThat(plan).contains("will undo this", "it takes this from the variable PASSWORD");
        assertThat(save(plan)).contains("the file of shop is not changed");
        assertThat(file()).isEqualTo(FILE);
        assertThat(page("stacks/shop")).contains(UNSAVED, "variable PASSWORD").doesNotContain("swordfish", "hunter22");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{DB: '${PASSWORD}'}", "['DB=${PASSWORD}']"})
    void theAdviceNamesTheVariableOfTheFile(String environment) {
        deploy("services:\n  web:\n    image: nginx:1\n    environment: " + environment + "\n");

        String plan = plan(Map.of(row("env", "DB") + "value", "swordfish"));
        save(plan);

        assertThat(plan)
                .contains("change the variable PASSWORD in that deploy")
                .doesNotContain("Lines for the stack file");
        assertThat(page("stacks/shop"))
                .contains("The file takes DB from the variable PASSWORD")
                .doesNotContain("${DB", "Remove services", "swordfish", "hunter22");
    }

    @Test
    void onlyTheVariableOfTheChangedPortIsNamed() {
        deploy("services:\n  web:\n    image: nginx:1\n    ports: ['${HTTP:-8080}:80', '${TLS:-8443}:443']\n");
        var after = web().getSpec().toBuilder();
        after.getEndpointBuilder().getPortsBuilder(1).setPublishedPort(9443);

        var edit = new StackFileEdit(file());
        edit.change(web().getSpec(), web().getSpec(), after.build(), id -> id);

        assertThat(edit.obstacle()).isEqualTo("it takes this from the variable TLS");
    }

    @Test
    void linesThatAnAnchorSharesStayVisibleUntilTheFileHasThem() {
        String file = "services:\n  web: &web\n    image: nginx:1\n  api: *web\n";
        deploy(file);

        String plan = plan(ROUTE);
        save(plan);

        assertThat(plan).contains("through an anchor");
        assertThat(post("plan-scale", ofWeb(Map.of("replicas", "3")))).contains("will undo this", "through an anchor");
        assertThat(page("stacks/shop/deploy")).contains(UNSAVED, "muster.route: shop.example.com,port=80");
        assertThat(page("stacks/shop")).contains(UNSAVED, "muster.route: shop.example.com,port=80");
        deploy(
                "services:\n  web: {image: 'nginx:1', deploy: {labels: [\"muster.route=shop.example.com,port=80\"]}}\n  api: {image: 'nginx:1'}");
        assertThat(page("stacks/shop")).doesNotContain(UNSAVED);
    }

    @Test
    void anEditThatWouldHideMergedKeysIsNotMade() {
        String file = "x-all: &all {deploy: {replicas: 2}}\nservices:\n  web:\n    <<: *all\n    image: nginx:1\n";
        deploy(file);

        assertThat(save(plan(ROUTE))).contains("more or less than this form does");
        assertThat(file()).isEqualTo(file);
    }

    @Test
    void aVolumeOfTwoServicesIsNotChangedForOne() {
        String file =
                "{services: {web: {image: a, volumes: ['d:/d']}, api: {image: a, volumes: ['d:/d']}}, volumes: {d: {}}}";
        deploy(file);

        save(plan(Map.of("volume." + Integer.toHexString("shop_d".hashCode()) + ".muster.backup", "@daily")));

        assertThat(file()).isEqualTo(file);
    }

    @Test
    void theFileThatHasTheValueIsChanged() {
        deploy(
                "services:\n  web:\n    image: nginx:1\n    environment: [A=1, B=2]\n",
                "services:\n  web:\n    image: nginx:2\n");

        save(plan(Map.of("image", "nginx:3")));
        save(plan(Map.of(row("env", "A") + "remove", "1")));

        assertThat(file(0)).isEqualTo("services:\n  web:\n    image: nginx:1\n    environment: [B=2]\n");
        assertThat(file(1)).isEqualTo("services:\n  web:\n    image: nginx:3\n");
    }

    @Test
    void aFileFromTheCommandLineIsLeftAlone() {
        deploy(FILE);
        var record = cluster.state().stacks().values().iterator().next();
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .update(record.toBuilder().clearFromEditor().build())
                .build());

        String plan = plan(ROUTE);
        save(plan);

        assertThat(plan).contains("will undo this").doesNotContain("changes too");
        assertThat(file()).isEqualTo(FILE);
        assertThat(page("stacks/shop")).contains(UNSAVED, "muster.route: shop.example.com,port=80");
    }

    @Test
    void aChangeByOtherMeansIsNeitherWrittenNorForgotten() {
        deploy(FILE);
        var update = Specs.updateOf(web()).setSpec(web().getSpec());
        update.getSpecBuilder().getAnnotationsBuilder().putLabels("team", "blue");
        cluster.control.services().update(update.build());

        save(plan(ROUTE));

        assertThat(file()).contains("muster.route").doesNotContain("team");
        assertThat(page("stacks/shop")).contains("differs in service label team<", "team: blue");
    }

    @Test
    void aServiceThatWasRemovedIsListed() {
        deploy("services: {web: {image: a}, api: {image: a}}");

        cluster.control
                .services()
                .remove(RemoveServiceRequest.newBuilder().setId("shop_api").build());

        assertThat(page("stacks/shop")).containsPattern("shop_api</b>.*was removed, but is still in the file");
    }

    @Test
    void aPlanIsRefusedIfTheLinesThatItShowedHaveChanged() {
        deploy(FILE);
        String plan = plan(ROUTE);
        deploy(FILE.replace("- data:/data", "- data:/data # moved"));

        assertThat(save(plan)).contains("out of date");
        assertThat(web().getSpec().getAnnotations().getLabelsMap()).doesNotContainKey("muster.route");
    }
}
