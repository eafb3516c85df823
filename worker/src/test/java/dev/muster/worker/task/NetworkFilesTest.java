package dev.muster.worker.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.net.sandbox.Sandbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NetworkFilesTest {
    private static final List<String> LOCAL = List.of("127.0.0.1\tlocalhost", "::1\tlocalhost ip6-localhost");

    private static List<String> hosts(List<String> known, Optional<String> egress, String... extra) {
        var sandbox = new Sandbox("t1", Path.of("/n"), List.of("nameserver 1"), known, egress, "172.18.0.1", List.of());
        return NetworkFiles.of(sandbox, "box", List.of(extra)).hosts();
    }

    @Test
    void aContainerWithoutNetworksOfItsOwnFindsItsNameToo() {
        assertThat(hosts(LOCAL, Optional.of("172.18.0.5"), "host-gateway docker", "1.1.1.1 one"))
                .containsExactly(
                        LOCAL.getFirst(), LOCAL.getLast(), "172.18.0.5\tbox", "172.18.0.1 docker", "1.1.1.1 one");
    }

    @Test
    void aNameThatIsKnownStaysWhereItIs() {
        var known = List.of("127.0.0.1 localhost # box", "", "10.0.1.5\tbox.example box");
        assertThat(hosts(known, Optional.of("172.18.0.5"))).isEqualTo(known);
        assertThat(hosts(known.subList(0, 2), Optional.empty())).endsWith("127.0.1.1\tbox");
    }

    @Test
    void otherKindsOfNetworksHaveTheNameAsWell() {
        assertThat(NetworkFiles.ofHost(LOCAL, List.of(), "box", List.of("host-gateway h"))
                        .hosts())
                .endsWith("127.0.1.1\tbox", "127.0.0.1 h");
        assertThat(NetworkFiles.withoutNetwork("box", List.of()).hosts())
                .containsExactly("127.0.0.1 localhost", "127.0.1.1\tbox");
        assertThatThrownBy(() -> NetworkFiles.withoutNetwork("box", List.of("host-gateway h")))
                .hasMessageContaining("cannot reach its host");
    }
}
