package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeDescription;
import dev.muster.api.Service;
import dev.muster.api.label.IngressLabel;
import dev.muster.api.label.Label;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields of {@code muster.} labels, on the pages of services, volumes and nodes. */
class LabelFormsTest {
    private static final String DATA = "mounts { type: VOLUME source: 'data' target: '/data' }";

    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private Map<String, String> session = cluster.signIn(manager);

    @BeforeEach
    void create() throws TextFormat.ParseException {
        cluster.control
                .networks()
                .create(TextFormat.parse(
                        "spec { annotations { name: 'ingress' } ingress: true }", CreateNetworkRequest.class));
        create("web", "labels { key: 'muster.route' value: 'shop.example.com, Port = 8080' }", "", "");
        create("db", "", "", DATA + " privileged: true");
        create("report", "", "replicated_job {}", DATA);
        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .create(Node.newBuilder()
                        .setId("n1")
                        .setDescription(NodeDescription.newBuilder().setHostname("one"))
                        .build())
                .build());
    }

    private void create(String name, String labels, String mode, String container) throws TextFormat.ParseException {
        cluster.control
                .services()
                .create(TextFormat.parse(
                        "spec { annotations { name: '%s' %s } %s task { container { image: 'nginx:1' %s } } }"
                                .formatted(name, labels, mode, container),
                        CreateServiceRequest.class));
    }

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

    private String plan(String service, Map<String, String> typed) {
        return post("plan-change", form("services/" + service, typed));
    }

    private void save(String plan) {
        assertThat(plan).contains("form-save");
        assertThat(post("change", RenderedForm.fields(plan))).contains("is changed");
    }

    private Service service(String name) {
        return cluster.state().serviceNamed(name).orElseThrow();
    }

    private Map<String, String> labels(String name) {
        return service(name).getSpec().getAnnotations().getLabelsMap();
    }

    private Map<String, String> volumeLabels(String name) {
        return service(name)
                .getSpec()
                .getTask()
                .getContainer()
                .getMounts(0)
                .getVolume()
                .getLabelsMap();
    }

    private static String row(String key) {
        return "route." + Integer.toHexString(key.hashCode()) + "-1";
    }

    private static Stream<String> fieldNames(Label<?> label) {
        String key = RouteLabels.isKey(label.key()) ? "route.new" : label.key();
        return label.type().options().isEmpty()
                ? Stream.of(key)
                : label.type().options().stream().map(option -> key + "." + option.name());
    }

    @Test
    void everyDeclaredLabelAndOptionHasAField() {
        String services = get("/view/services/db/settings") + get("/view/services/report/settings");
        for (Label<?> label : Labels.ALL) {
            String page = label.place() == LabelPlace.NODE ? get("/view/nodes/n1") : services;
            assertThat(fieldNames(label))
                    .allSatisfy(name -> assertThat(page).containsPattern("name=\"(volume[.]\\w+[.])?" + name + "\""));
            assertThat(label.caption().title()).isNotEqualTo(label.key());
        }
    }

    @Test
    void warningsAndRefusalsLeadToTheFormThatHelps() {
        assertThat(plan("web", Map.of("publish.new1.published", "80", "publish.new1.target", "80")))
                .contains("port 80 cannot be both published", "href=\"/settings#routes\"")
                .doesNotContain("muster swarm");
        assertThat(post("plan-volume-settings", form("volumes/data", Map.of("muster.backup", "@daily"))))
                .contains("is not backed up until", "href=\"/settings#backups\"")
                .doesNotContain("muster backup target");
    }

    @Test
    void aPlanSaysWhichNodesAreMissing() throws TextFormat.ParseException {
        create("solo", "", "", DATA.replace("'data'", "'own'"));
        var standby = Map.of("muster.standby", "20s");
        assertThat(post("plan-volume-settings", form("volumes/own", standby)))
                .contains("Volume own gets no standby copy until a second node joins.");

        cluster.log.propose(new ChangeSetBuilder(cluster.now, "test")
                .create(Node.newBuilder().setId("n2").build())
                .build());
        assertThat(post("plan-volume-settings", form("volumes/own", standby)))
                .contains("form-save")
                .doesNotContain("no standby copy");

        String placed = plan("solo", Map.of("constraint.new1.text", "node.labels.a==b"));
        assertThat(placed).contains("No node meets node.labels.a==b", "href=\"/nodes\"");
        save(placed);
        assertThat(post("plan-volume-settings", form("volumes/own", standby)))
                .contains("until a second node meets node.labels.a==b.");
    }

    @Test
    void theCertificateOfARouteIsAChoice() {
        String route = row("muster.route");
        assertThat(plan("web", Map.of(route + ".tls", "secret"))).contains("choose the secret");
        assertThat(plan("web", Map.of(route + ".tls-secret", "pem"))).contains("applies only");
        assertThat(plan("web", Map.of(route + ".tls", "secret", route + ".tls-secret", "pem")))
                .contains("secret not found: pem", "href=\"/secrets\"");
        String plan = plan("web", Map.of(route + ".tls", "off"));
        assertThat(plan).containsSubsequence("Automatic certificate", "None (plain HTTP)");
        save(plan);
        assertThat(labels("web")).containsEntry("muster.route", "shop.example.com, Port = 8080,tls=off");
        assertThat(form("services/web", Map.of())).containsEntry(route + ".tls", "off");

        save(plan("web", Map.of(route + ".tls", "auto")));
        assertThat(labels("web")).containsEntry("muster.route", "shop.example.com, Port = 8080");
    }

    @Test
    void aPlanSaysWhyARouteNeedsNewTasksAndWhatAStepInherits() {
        String reason = "so this needs new tasks";
        assertThat(plan("db", Map.of("route.new1.host", "db.example.com"))).contains(reason);
        assertThat(plan("web", Map.of("route.new1.host", "b.example.com", "route.new1.port", "8080")))
                .contains("form-save")
                .doesNotContain(reason);
        assertThat(plan("web", Map.of("pre_start.new1.command", "migrate"))).contains("If the image has an entrypoint");
        assertThat(plan("web", Map.of("pre_start.new1.command", "migrate", "entrypoint", "serve")))
                .contains("The pre_start step runs: serve migrate");
    }

    @Test
    void theReleaseIsSummedUpInWords() {
        save(plan("web", Map.of("update-parallelism", "2", "update-delay", "10s")));

        assertThat(get("/view/services/web/settings"))
                .contains("<span>Rolling update, 2 at a time, 10s apart</span>")
                .doesNotContain("Change the settings…", "Change the image…");
    }

    @Test
    void aServiceHasOnlyTheFieldsThatSuitIt() {
        assertThat(form("services/web", Map.of()).keySet())
                .contains("muster.canary")
                .noneMatch(name -> name.matches(".*muster.(schedule|csi|backup).*"));
        assertThat(form("services/report", Map.of()).keySet())
                .contains("muster.schedule")
                .noneMatch(name -> name.matches("muster.(canary|autoscale).*"));
    }

    @Test
    void routesAreAddedEditedAndRemovedAndThePlanSaysWhoGetsIn() {
        String added = plan(
                "web",
                Map.of(
                        "route.new1.host",
                        "shop.example.com",
                        "route.new1.path",
                        "admin",
                        "route.new1.allow",
                        "192.0.2.0/24, 10.0.0.0/8"));
        assertThat(added)
                .contains(
                        "Add route shop.example.com/admin",
                        "shop.example.com/admin is for clients in 10.0.0.0/8, 192.0.2.0/24 instead of everybody.",
                        "No task restarts.",
                        "--label-add muster.route.2=shop.example.com/admin,allow=192.0.2.0/24,allow=10.0.0.0/8 web");
        save(added);
        save(plan("web", Map.of(row("muster.route") + ".sticky", "true", row("muster.route") + ".port", "81")));
        String removed = plan("web", Map.of(row("muster.route.2") + ".remove", "1"));
        assertThat(removed)
                .contains(
                        "shop.example.com/admin is open to all addresses.",
                        "# Remove services.web.deploy.labels.muster.route.2");
        save(removed);

        assertThat(labels("web")).isEqualTo(Map.of("muster.route", "shop.example.com, Port =81,sticky=true"));
    }

    @Test
    void aSwitchAddsAndRemovesItsLabel() {
        save(plan(
                "web",
                Map.of(
                        "muster.canary",
                        "on",
                        "muster.autoscale",
                        "on",
                        "muster.autoscale.max",
                        "4",
                        "muster.autoscale.cpu",
                        "0.5")));
        assertThat(labels("web"))
                .containsEntry("muster.canary", "tasks=1")
                .containsEntry("muster.autoscale", "min=1,max=4,cpu=0.5");
        save(plan("web", Map.of("muster.canary", "off", "muster.autoscale", "off")));
        assertThat(labels("web")).containsOnlyKeys("muster.route");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        web    | muster.autoscale             | on           | muster.autoscale.max         | max is missing
        web    | muster.canary.traffic        | 5%           | muster.canary.traffic        | applies only to Canary
        web    | muster.follow                | 2d           | muster.follow                | a day is 24h
        web    | route.new1.port              | 80,tls=off   | route.new1.port              | use a whole number
        web    | route.new1.host              | <b>"&        | route.new1.host              | &lt;b&gt;
        report | muster.schedule              | 61 * * * *   | muster.schedule              | not valid for the minute
        report | muster.schedule.options.zone | Mars/Olympus | muster.schedule.options.zone | Europe/Berlin
        """)
    void aMistakeStandsUnderItsField(String service, String field, String text, String place, String message) {
        assertThat(plan(service, Map.of(field, text)))
                .containsPattern("data-field=\"" + place + "\">[^<]*" + message)
                .doesNotContain("form-save");
    }

    @Test
    void routesLeadToTheServiceThatPublishesTheirPort() throws TextFormat.ParseException {
        save(plan("web", Map.of(row("muster.route") + ".remove", "1")));
        create("other", "", "endpoint { ports { target_port: 80 published_port: 8080 } }", "");
        assertThat(get("/view/services/web/settings")).doesNotContain("Routes need the ports");

        create("edge", "", "endpoint { ports { target_port: 8443 published_port: 443 } }", "");
        cluster.now = cluster.now.plusSeconds(2);
        assertThat(get("/view/services/web/settings"))
                .contains("edge must stop publishing them", "href=\"/services/edge/settings#ports\"")
                .contains("Automatic certificates are off");
    }

    @Test
    void theNextTimesAreThoseOfTheZone() {
        assertThat(get("/times?schedule=30%200%20*%20*%20*&zone=Europe/Berlin"))
                .containsSubsequence("Fri 2 Jan, 00:30", "Sat 3 Jan", "Sun 4 Jan");
        assertThat(get("/times?schedule=30%200%20*%20*%20*&zone=")).contains("in UTC", "Thu 1 Jan, 00:30");
        assertThat(get("/times?schedule=soon") + get("/times?schedule=@daily&zone=%3Cb"))
                .isBlank();
    }

    @Test
    void aVolumeGetsItsSettingsInAllServicesThatMountIt() {
        assertThat(post("volume-settings", form("volumes/data", Map.of()))).contains("This changes nothing");
        String plan = post(
                "plan-volume-settings",
                form("volumes/data", Map.of("muster.backup", "@daily", "muster.backup.keep.hourly", "")));
        assertThat(plan).contains("db: No task restarts.", "will be deleted", "--mount-add");
        assertThat(post("volume-settings", RenderedForm.fields(plan))).contains("saved in db and report");

        assertThat(volumeLabels("db"))
                .isEqualTo(Map.of("muster.backup", "@daily", "muster.backup.keep", "daily=7,weekly=4,monthly=6"))
                .isEqualTo(volumeLabels("report"));
        assertThat(post("plan-volume-settings", form("volumes/data", Map.of("muster.backup", ""))))
                .contains("data is no longer backed up.");
        assertThat(get("/view/services/db/settings"))
                .contains("/settings#backups", "Automatic certificates are off", "also mounted by report");
    }

    @Test
    void aVolumesPlanIsRefusedAsAWholeIfOneServiceHasChanged() {
        String plan = post("plan-volume-settings", form("volumes/data", Map.of("muster.backup", "@daily")));
        save(plan("report", Map.of("muster.schedule", "@daily")));

        assertThat(post("volume-settings", RenderedForm.fields(plan))).contains("has changed since");
        assertThat(volumeLabels("db")).isEmpty();
    }

    @Test
    void plansAskTheRegistryOnceAndSavingAsksAgain() {
        List<String> asked = new ArrayList<>();
        cluster.registry = (image, _) -> {
            asked.add(image);
            return new ImageResolver.Resolved(
                    image + "@sha256:" + (asked.size() == 1 ? "a" : "b").repeat(64), List.of());
        };
        var audit = cluster.state().audit();
        plan("web", Map.of("newest-image", "true"));
        String plan = plan("web", Map.of("newest-image", "true", "replicas", "2"));
        assertThat(asked).containsExactly("nginx:1");
        assertThat(cluster.state().audit()).isEqualTo(audit);

        assertThat(post("change", RenderedForm.fields(plan))).contains("The plan is out of date");
        save(plan("web", Map.of("newest-image", "true")));
        assertThat(service("web").getSpec().getTask().getContainer().getImage()).endsWith("bbbb");
        assertThat(plan("web", Map.of("newest-image", "true"))).contains("This changes nothing");
        cluster.now = cluster.now.plusSeconds(31);
        plan("web", Map.of("newest-image", "true"));
        assertThat(asked).hasSize(4);
    }

    @Test
    void theActionForAnImageNeedsNoPlan() {
        var fields = form("services/web", Map.of("image", "nginx:2"));
        assertThat(post("image", fields)).contains("web is being updated to nginx:2", "/do/rollback");
        assertThat(post("image", form("services/web", Map.of()))).contains("already has this image");
    }

    @Test
    void aNodeLeavesTheIngressAndAnUntouchedFormChangesNothing() {
        var fields = RenderedForm.fields(RenderedForm.form(get("/view/nodes/n1"), "node-setting"));
        assertThat(post("node-setting", fields)).contains("This changes nothing");
        fields.put("muster.ingress", "false");
        post("node-setting", fields);
        assertThat(IngressLabel.servesPorts(cluster.state().node("n1").orElseThrow()))
                .isFalse();
    }

    @Test
    void aViewerCanEditNothing() {
        var given = cluster.sessions.startExternal("oidc:ann", UserRole.VIEWER, cluster.now);
        session = Map.of("Cookie", given.cookie(), "Muster-Key", given.key());
        assertThat(form("services/web", Map.of())).containsOnlyKeys("id", "version");
        assertThat(form("volumes/data", Map.of()).keySet()).noneMatch(name -> name.startsWith("muster."));
    }
}
