package dev.muster.node.host;

import static dev.muster.net.config.OverlayConfig.Permission.IPV6_PORTS;
import static dev.muster.net.config.OverlayConfig.Permission.SHORTCUTS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DaemonOptionsTest {
    @Test
    void bpfShortcutsAreOnUnlessSwitchedOff() {
        var switchedOff = CommandLine.populateCommand(new DaemonOptions(), "--no-bpf-shortcuts");

        assertThat(new DaemonOptions().overlayPermissions()).containsExactly(IPV6_PORTS, SHORTCUTS);
        assertThat(switchedOff.overlayPermissions()).containsExactly(IPV6_PORTS);
    }
}
