package dev.muster.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import org.junit.jupiter.api.Test;

/** Many containers and large tables. {@link TableCostMain} measures how long the same steps take. */
@InLab
final class ManyTasksKernelTest {

    @Test
    void fortyContainersComeAndGo() {
        try (var cluster = new ThreeHosts()) {
            var specs = ManyTasks.local(cluster, 40);
            var overlay = cluster.overlays.get("a");

            specs.forEach(overlay::attach);
            assertThat(overlay.sandboxes()).hasSize(40);

            for (int i = 0; i < specs.size(); i++) {
                overlay.detach("t" + i);
            }
            assertThat(overlay.sandboxes()).isEmpty();
        }
    }

    @Test
    void oneTaskAmongThousandsLeavesItsService() {
        try (var cluster = new ThreeHosts()) {
            ManyTasks.remote(cluster, 500);
            var overlay = cluster.overlays.get("a");
            overlay.program(cluster.tables.of("a"));
            assertThat(backendsOfService7(cluster)).contains("10.64.1.77", "10.64.1.78");

            cluster.tables.task("big", "t77", "s7", "b", "10.64.1.77/16", false);
            overlay.program(cluster.tables.of("a"));

            assertThat(backendsOfService7(cluster)).doesNotContain("10.64.1.77").contains("10.64.1.78");
        }
    }

    /** Its virtual address is 10.64.128.7. */
    private static String backendsOfService7(ThreeHosts cluster) {
        return Lab.shell(cluster.hidden("a", "net-big"), "nft list map ip muster slots | grep -o '10.64.128.7 [^,]*'");
    }
}
