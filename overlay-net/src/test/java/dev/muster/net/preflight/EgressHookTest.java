package dev.muster.net.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.net.lb.NftablesException;
import dev.muster.net.lb.SandboxTable;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.repair.OverlayException;
import dev.muster.net.sandbox.SandboxBuilder;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A kernel without netfilter's egress hook, such as Ubuntu 22.04's, runs everything but ports of the routing mesh. */
final class EgressHookTest {
    private static final Consumer<String> WITHOUT_HOOK = refusing("hook egress");
    private static final Optional<SandboxTable.Ingress> IN_MESH =
            Optional.of(new SandboxTable.Ingress("eth0", "eth1", Ipv4.parse("172.18.0.2"), new TreeSet<>(), true));

    private static Consumer<String> refusing(String text) {
        return transaction -> {
            if (transaction.contains(text)) {
                throw new NftablesException("nftables: Error: Could not process rule: Operation not supported");
            }
        };
    }

    private static void attach(Consumer<String> kernel, Optional<SandboxTable.Ingress> ingress) {
        SandboxBuilder.writeTables(
                () -> kernel.accept(SandboxTable.first(1053, 1054, ingress, false)),
                () -> ingress.flatMap(_ -> Preflight.mesh(kernel)));
    }

    @Test
    void theDaemonStartsWithAWarning() {
        assertThat(Preflight.tables(WITHOUT_HOOK).map(finding -> finding.severity() + " " + finding.check()))
                .contains("WARNING mesh");
    }

    @Test
    void aKernelThatLacksMoreStopsTheDaemon() {
        assertThat(Preflight.tables(refusing("hook")).map(finding -> finding.severity() + " " + finding.check()))
                .contains("FATAL nftables");
    }

    @Test
    void aTaskOutsideTheMeshRuns() {
        assertThatCode(() -> attach(WITHOUT_HOOK, Optional.empty())).doesNotThrowAnyException();
    }

    @Test
    void aTaskInTheMeshIsRefusedWithTheRemedy() {
        assertThatThrownBy(() -> attach(WITHOUT_HOOK, IN_MESH))
                .isInstanceOfSatisfying(
                        OverlayException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessageContainingAll("routing mesh cannot run on this kernel", "mode=host", "5.16");
    }

    @Test
    void anotherRefusalIsNotBlamedOnTheKernel() {
        assertThatThrownBy(() -> attach(refusing("eth0"), IN_MESH)).isInstanceOf(NftablesException.class);
    }
}
