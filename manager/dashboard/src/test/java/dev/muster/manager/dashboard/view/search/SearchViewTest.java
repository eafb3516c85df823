package dev.muster.manager.dashboard.view.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.NodeState;
import dev.muster.api.User;
import dev.muster.api.Volume;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.rpc.UserRole;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SearchViewTest {
    private final Simulation cluster = new Simulation(1);

    @BeforeEach
    void aShop() {
        cluster.nodes(2);
        var web = Specs.replicated("shop_web", 1);
        web.getAnnotationsBuilder()
                .putLabels("com.docker.stack.namespace", "shop")
                .putLabels("muster.route", "shop.example.com/api");
        cluster.create(web);
        cluster.put(
                User.newBuilder().setId("u1").setName("ann").setRole("viewer").build());
        cluster.run(Duration.ofSeconds(5));
    }

    private SearchView search(UserRole role, String text) {
        return SearchView.of(PageModel.of(cluster.state(), UsageView.NOTHING, cluster.now()), role, text);
    }

    private List<String> addresses(String text) {
        return search(UserRole.VIEWER, text).hits().stream().map(Hit::address).toList();
    }

    @Test
    void theExactNameComesFirstAndActionsLast() {
        assertThat(addresses("SHOP"))
                .startsWith(
                        "/stacks/shop",
                        "/services/shop_web",
                        "/routes?q=shop.example.com%2Fapi",
                        "/services/shop_web/logs");
    }

    @Test
    void wordsMatchInAnyOrder() {
        assertThat(addresses("web logs")).containsExactly("/services/shop_web/logs");
    }

    @Test
    void anActionIsFoundWithoutItsObject() {
        cluster.put(Volume.newBuilder().setId("data").setName("data").build());
        assertThat(addresses("restore")).containsExactly("/volumes/data");
        assertThat(addresses("backup")).containsExactly("/settings#backups", "/volumes/data/settings");
    }

    @Test
    void aFloatingAddressIsFoundByItsKindAndItsAddress() {
        var changed = cluster.state().cluster().orElseThrow().toBuilder();
        changed.addFloatingAddressesBuilder()
                .setId("a1")
                .getSpecBuilder()
                .setName("edge")
                .addAddresses("192.0.2.100");
        cluster.replace(changed.build());
        assertThat(addresses("192.0.2.100")).containsExactly("/routes#addresses");
        assertThat(search(UserRole.VIEWER, "floating").hits())
                .map(Hit::name)
                .containsExactly("edge 192.0.2.100", "Create a floating address");
    }

    @Test
    void theWordsOfOtherProductsFindRoutesAndJobs() {
        cluster.create(Specs.scheduled("report", "@daily", ""));
        assertThat(addresses("cron")).containsExactly("/services/report", "/create#schedule");
        assertThat(addresses("domain shop"))
                .containsExactly("/routes?q=shop.example.com%2Fapi", "/services/shop_web/settings#routes");
    }

    @Test
    void anImageLeadsToTheServicesThatUseIt() {
        cluster.create(Specs.image(Specs.replicated("one", 1), "redis:7"));
        cluster.create(Specs.image(Specs.replicated("two", 1), "redis:7"));
        assertThat(addresses("redis")).containsExactly("/services?q=redis%3A7");
    }

    @Test
    void aNodeIsFoundByItsAddress() {
        cluster.node(
                "node2", node -> node.setStatus(node.getStatus().toBuilder().setAddress("192.0.2.7")));
        assertThat(addresses("192.0.2.7")).containsExactly("/nodes/node2");
    }

    @Test
    void aTaskIsFoundByItsIdOrItsSlot() {
        String id = cluster.tasks("shop_web").getFirst().getId();
        assertThat(addresses(id)).containsExactly("/tasks/" + id).isEqualTo(addresses("shop_web.1"));
    }

    @Test
    void aResultSaysWhatIsWrongWithIt() {
        cluster.nodeState("node2", NodeState.NODE_DOWN);
        assertThat(search(UserRole.VIEWER, "node2").hits()).map(Hit::note).containsExactly("Node · down");
    }

    @Test
    void onlyAdminsFindUsers() {
        assertThat(addresses("ann")).isEmpty();
        assertThat(addresses("audit")).isEmpty();
        assertThat(search(UserRole.ADMIN, "ann").hits()).map(Hit::address).containsExactly("/users/ann");
    }

    @Test
    void furtherResultsAreCounted() {
        for (int i = 0; i < 20; i++) {
            cluster.network("lan" + i);
        }
        var found = search(UserRole.VIEWER, "lan");
        assertThat(found.hits()).hasSize(12);
        assertThat(found.more()).isEqualTo(8);
    }
}
