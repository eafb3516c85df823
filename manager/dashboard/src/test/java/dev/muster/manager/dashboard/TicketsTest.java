package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who gets a WebSocket. A request that is let in gets 400 here, because it has no connection to upgrade. */
class TicketsTest {
    private static final int LET_IN = 400;

    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);

    private Map<String, String> request(String address) {
        String ticket = Managers.ask(manager, "POST", address, session, "").answer();
        return new HashMap<>(Map.of(
                "Upgrade", "websocket",
                "Host", "m1",
                "Origin", "https://m1",
                "Cookie", session.get("Cookie"),
                "Sec-WebSocket-Protocol", "muster, " + ticket));
    }

    private int status(Map<String, String> headers) {
        return Managers.ask(manager, "GET", "/terminal/t1", headers, "").status();
    }

    @Test
    void aTicketWorksOnceForThirtySecondsAndAtItsAddress() {
        var used = request("/terminal/t1");
        assertThat(status(used)).isEqualTo(LET_IN);
        assertThat(status(used)).isEqualTo(401);
        assertThat(status(request("/lines"))).isEqualTo(401);

        var old = request("/terminal/t1");
        cluster.now = cluster.now.plusSeconds(30);
        assertThat(status(old)).isEqualTo(401);
    }

    @Test
    void aTicketNeedsTheCookieAndTheOwnOrigin() {
        var withoutCookie = request("/terminal/t1");
        withoutCookie.remove("Cookie");
        assertThat(status(withoutCookie)).isEqualTo(401);

        var foreign = request("/terminal/t1");
        foreign.put("Origin", "https://m1:8080");
        assertThat(status(foreign)).isEqualTo(403);
    }
}
