package dev.muster.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.repair.PreflightFinding;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HostCheckTest {
    private final PreflightFinding dns = warning("dns", "no server");
    private final List<PreflightFinding> atStart =
            List.of(dns, warning("vxlan-port", "4789 is in use"), warning("firewall", "Docker drops"));

    @Test
    void theFindingsFromTheStartHoldUntilTheNetworkOpens() {
        assertThat(HostCheck.current(atStart, Optional.empty())).isEqualTo(atStart);
    }

    @Test
    void anOpenNetworkHasItsPortAndKnowsTheFirewalls() {
        var later = warning("firewall", "ufw drops");
        assertThat(HostCheck.current(atStart, Optional.of(List.of(later)))).containsExactly(dns, later);
    }

    private static PreflightFinding warning(String check, String problem) {
        return new PreflightFinding(PreflightFinding.Severity.WARNING, check, problem, "Mend it.");
    }
}
