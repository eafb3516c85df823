package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.AddressSpec;
import dev.muster.api.call.AddressCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AddressCommandsTest {
    private static final String WEB = """
            addresses { spec { name: 'web' addresses: ['192.0.2.100', '2001:db8::100'] } works: true
              holders { hostname: 'node-2' } standbys { hostname: 'node-1' } standbys { hostname: 'node-3' note: 'failing' }
              problems: 'On node-3, keepalived is not installed.' }""";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void createSaysWhoHoldsItAndWhoCannot() {
        daemon.on(AddressCalls.create(), "spec { name: 'web' }");
        daemon.on(AddressCalls.list(), WEB);

        var run = daemon.run("address create web 192.0.2.100 --constraint node.role==manager --hook /h");

        assertThat(daemon.sent(AddressCalls.create()).getSpec())
                .isEqualTo(message(
                        "name: 'web' addresses: '192.0.2.100' constraints: 'node.role==manager' hook: '/h'",
                        AddressSpec.class));
        assertThat(run.out())
                .isEqualTo("web (192.0.2.100, 2001:db8::100) is held by node-2. Standby: node-1, node-3 (failing).\n");
        assertThat(run.err()).isEqualTo("web: On node-3, keepalived is not installed.\n");
    }

    @Test
    void listsTheHolderAndTheStandbys() {
        daemon.on(AddressCalls.list(), WEB);
        assertThat(daemon.run("address ls").out())
                .isEqualToNormalizingWhitespace(
                        "NAME ADDRESSES HOLDER STANDBY web 192.0.2.100, 2001:db8::100 node-2 node-1, node-3 (failing)");
    }

    @Test
    void createFailsIfVrrpIsBlocked() {
        daemon.on(AddressCalls.create(), "spec { name: 'web' }");
        daemon.on(AddressCalls.list(), WEB.replace("works:", "vrrp_blocked: true works:"));

        var run = daemon.run("address create web 192.0.2.100");

        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("until you allow VRRP");
    }
}
