package dev.muster.manager.dashboard;

import static dev.muster.manager.dashboard.Managers.ask;
import static dev.muster.manager.dashboard.Managers.cookie;
import static dev.muster.manager.dashboard.Managers.getPage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.control.gate.AskedExchange;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Signing in and out with several managers. */
class LoginTest {
    private final Managers managers = new Managers();
    private final Dashboard one = managers.manager();
    private final Dashboard other = managers.manager();

    @Test
    void aLogoutAppliesToAllManagers() {
        Map<String, String> session = managers.signIn(one);
        managers.now = managers.now.plusSeconds(1);
        Map<String, String> second = managers.signIn(one);
        assertThat(getPage(other, session).status()).isEqualTo(200);

        assertThat(ask(one, "POST", "/logout", session, "").answer()).isEqualTo("You are signed out.");
        assertThat(getPage(one, session).status()).isEqualTo(401);
        assertThat(getPage(other, session).status()).isEqualTo(401);
        assertThat(getPage(other, second).status()).isEqualTo(200);
    }

    @Test
    void loginsAndLogoutsAreInTheAudit() {
        Map<String, String> session = managers.signIn(one);
        ask(one, "POST", "/logout", session, "");
        assertThat(managers.state().audit().values())
                .extracting(entry -> entry.getActor().getName() + " " + entry.getAction())
                .containsExactly("root Login", "root Logout");
    }

    @Test
    void aSessionLastsWhileItIsUsedAndAWeekAtMost() {
        Map<String, String> session = managers.signIn(one);
        for (int hours = 0; hours < 7 * 24; hours += 11) {
            AskedExchange page = getPage(one, session);
            assertThat(page.status()).as("after %d hours", hours).isEqualTo(200);
            if (hours > 0) {
                session.put("Cookie", cookie(page));
            }
            managers.now = managers.now.plus(Duration.ofHours(11));
        }
        assertThat(getPage(one, session).status()).isEqualTo(401);

        Map<String, String> unused = managers.signIn(one);
        managers.now = managers.now.plus(Duration.ofHours(12));
        assertThat(getPage(one, unused).status()).isEqualTo(401);
    }

    /** Earlier versions wrote cookies that do not say when they were last used. */
    @Test
    void sessionsOfEarlierVersionsGoOn() {
        String text = ".0." + managers.now.toEpochMilli();
        Map<String, String> session = Map.of(
                "Cookie",
                "__Host-muster=" + text + "." + managers.sessions.seal("cookie", text),
                "Muster-Key",
                managers.sessions.seal("key", text));
        assertThat(getPage(one, session).status()).isEqualTo(200);
    }

    @Test
    void pagesOfOtherSitesDoNothingHere() {
        Map<String, String> session = managers.signIn(one);
        session.put("Sec-Fetch-Site", "cross-site");
        assertThat(ask(one, "POST", "/logout", session, "").status()).isEqualTo(403);
        session.remove("Sec-Fetch-Site");
        session.put("Host", "10.0.0.1:9377");
        session.put("Origin", "https://10.0.0.1:8443");
        assertThat(ask(one, "POST", "/logout", session, "").status()).isEqualTo(403);
        session.put("Origin", "https://10.0.0.1:9377");
        assertThat(ask(one, "POST", "/logout", session, "").status()).isEqualTo(200);
    }
}
