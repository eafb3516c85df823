package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Actor;
import dev.muster.api.Annotations;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.ClusterLogin;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.FollowedStack;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.SharedImage;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.api.StorageFailure;
import dev.muster.api.User;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.NoLeader;
import dev.muster.manager.node.usage.UsageStore;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Two admins ask in the same second. The gate gives one of them a view without the stack {@code shop}. */
class NarrowViewTest {
    private static final List<String> PAGES = List.of(
            "",
            "create",
            "services/shop_db/change",
            "volumes/shop_data/settings",
            "services",
            "services/shop_db",
            "services/shop_db/tasks",
            "services/shop_db/logs",
            "services/shop_db/releases",
            "services/shop_d",
            "tasks/shop_db.1",
            "stacks",
            "stacks/shop",
            "stacks/shop/deploy",
            "deploy/shop",
            "nodes/node1",
            "logs",
            "routes",
            "networks",
            "networks/shop_net",
            "secrets",
            "secrets/shop_key",
            "configs",
            "configs/shop_conf",
            "images",
            "registries",
            "volumes",
            "volumes/shop_data",
            "volumes/shop_old",
            "settings",
            "users/ann",
            "audit");

    /** In a page, not in the text of a 404, which repeats the address. */
    private static final String OBJECT_OF_SHOP = "(?s)<main.*(?<!There is no [a-z]{1,9} )shop(_|[.]yml|</a></th>)";

    /** They show no object of a stack. */
    private static final Set<String> OTHER_PAGES = Set.of("account", "health", "recipes", "{page...}");

    private static final String DIGEST = "sha256:" + "a".repeat(64);

    private final Simulation cluster = new Simulation(1);

    private static Annotations.Builder inShop(String name) {
        return Annotations.newBuilder().setName(name).putLabels("com.docker.stack.namespace", "shop");
    }

    private ClusterState deployShop() {
        cluster.put(FollowedStack.newBuilder().setId("shop").build());
        var spec =
                Specs.replicated("shop_db", 2).setAnnotations(inShop("shop_db").putLabels("muster.route", "db.test"));
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setImage("db@" + DIGEST)
                .addMounts(Mount.newBuilder()
                        .setType(Mount.Type.VOLUME)
                        .setSource("shop_data")
                        .setTarget("/data"));
        cluster.create(spec);
        cluster.put(Network.newBuilder()
                .setId("n1")
                .setSpec(NetworkSpec.newBuilder().setAnnotations(inShop("shop_net")))
                .build());
        cluster.put(Secret.newBuilder()
                .setId("s1")
                .setSpec(SecretSpec.newBuilder().setAnnotations(inShop("shop_key")))
                .build());
        cluster.put(Config.newBuilder()
                .setId("c1")
                .setSpec(ConfigSpec.newBuilder().setAnnotations(inShop("shop_conf")))
                .build());
        cluster.put(Volume.newBuilder()
                .setId("shop_old")
                .setName("shop_old")
                .setHome("gone")
                .addBackups(VolumeBackup.getDefaultInstance())
                .setBackupFailure(StorageFailure.newBuilder().setMessage("no space"))
                .build());
        cluster.run(Duration.ofSeconds(5));
        var log = new LocalLog(new ClusterStates(cluster.state()));
        log.propose(new ChangeSetBuilder(cluster.now(), "test")
                .create(Stack.newBuilder()
                        .setId("shop")
                        .addFiles(StackFile.newBuilder().setName("shop.yml"))
                        .build())
                .audit(AuditEntry.newBuilder()
                        .setAction("ApplyStack")
                        .setActor(Actor.newBuilder().setName("ann"))
                        .addSubjects(AuditSubject.newBuilder()
                                .setKind(Kind.KIND_SERVICE)
                                .setName("shop_db"))
                        .build())
                .build());
        return log.read();
    }

    private Router pages(ClusterState ofBob, ClusterState whole) {
        var usage = new ClusterUsage(new UsageStore(() -> 0), new NoLeader(), cluster::now, () -> 0);
        var views = new Views(
                () -> whole,
                usage,
                caller -> caller.name().equals("bob")
                        ? new Views.Scope("without shop", _ -> ofBob)
                        : Views.Scope.CLUSTER);
        var contact = Contacts.withLeader("node1");
        var context = new DashboardContext(views, Map::of, () -> null, "node1", () -> contact, cluster::now);
        var gate = new Gate(
                exchange -> new HttpCaller(exchange.header("User").orElseThrow(), UserRole.ADMIN, "192.0.2.1"));
        return new Pages(new PageCache(context), context).addTo(new Router(gate));
    }

    private static String page(Router router, String user, String page) throws IOException {
        return get(router, user, "/view/" + page);
    }

    private static String get(Router router, String user, String address) throws IOException {
        var exchange = new AskedExchange("GET", address, Map.of("User", user), "");
        try {
            router.handle(exchange);
            return exchange.answer();
        } catch (HttpFailure failure) {
            assertThat(failure.status()).isEqualTo(404);
            return failure.text();
        }
    }

    @Test
    void aStackOutsideTheViewIsOnNoPage() throws IOException {
        cluster.nodes(2);
        cluster.put(
                User.newBuilder().setId("u1").setName("ann").setRole("admin").build());
        cluster.put(SharedImage.newBuilder().setId(DIGEST).build());
        cluster.put(ClusterLogin.newBuilder().setId("docker.io").build());
        cluster.create(Specs.replicated("web", 2));
        cluster.run(Duration.ofSeconds(5));
        ClusterState withoutShop = cluster.state();
        Router router = pages(withoutShop, deployShop());

        for (String page : PAGES) {
            assertThat(page(router, "ann", page)).as(page).containsPattern(OBJECT_OF_SHOP);
            assertThat(page(router, "bob", page)).as(page).doesNotContainPattern(OBJECT_OF_SHOP);
            assertThat(page(router, "ann", page)).as(page).containsPattern(OBJECT_OF_SHOP);
        }
        assertThat(page(router, "bob", "services")).contains("/services/web");
        assertThat(get(router, "ann", "/search?q=shop"))
                .contains("/services/shop_db", "/stacks/shop", "/secrets/shop_key");
        assertThat(get(router, "bob", "/search?q=shop")).contains("Nothing matches");
    }

    @Test
    void noKindOfPageIsLeftOut() {
        assertThat(pages(cluster.state(), cluster.state()).routes().stream().map(Route::pattern))
                .filteredOn(pattern -> pattern.startsWith(Pages.PREFIX))
                .map(pattern -> pattern.split("/", -1)[2])
                .allMatch(kind -> OTHER_PAGES.contains(kind)
                        || PAGES.stream().anyMatch(page -> page.split("/", -1)[0].equals(kind)));
    }
}
