package dev.muster.manager.security.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class AnonymousLimitsTest {
    private final AnonymousLimits strangers = new AnonymousLimits();

    private static InetSocketAddress peer(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    @Test
    void oneAddressDoesNotKeepTheOthersOut() {
        for (int port = 1; port <= AnonymousLimits.MAX_OF_AN_ADDRESS; port++) {
            assertThat(strangers.enter(peer("10.0.0.1", port))).isTrue();
        }
        assertThat(strangers.enter(peer("10.0.0.1", 9999))).isFalse();
        assertThat(strangers.enter(peer("10.0.0.2", 1))).isTrue();

        assertThat(strangers.leave(peer("10.0.0.1", 1))).isTrue();
        assertThat(strangers.leave(peer("10.0.0.1", 1))).as("it has left").isFalse();
        assertThat(strangers.enter(peer("10.0.0.1", 9999))).isTrue();
    }

    @Test
    void allOfThemTogetherAreBounded() {
        for (int i = 0; i < AnonymousLimits.MAX; i++) {
            assertThat(strangers.enter(peer("10.0." + i / 250 + "." + i % 250, 1)))
                    .isTrue();
        }
        assertThat(strangers.enter(peer("10.1.0.1", 1))).isFalse();
    }
}
