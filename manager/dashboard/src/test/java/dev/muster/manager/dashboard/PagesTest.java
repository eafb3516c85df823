package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PagesTest {
    private final Managers managers = new Managers();
    private final Dashboard manager = managers.manager();
    private final Map<String, String> session = managers.signIn(manager);

    @Test
    void theOverviewAsksForAnAccountUntilThereIsOne() {
        assertThat(Managers.getPage(manager, session).answer()).contains("Create an account");
        Managers.ask(manager, "POST", "/do/add-user", session, """
            {"user": "ann", "role": "admin", "password": "correct horse battery"}""");
        assertThat(Managers.getPage(manager, session).answer()).contains("<h1>").doesNotContain("Create an account");
    }

    @ParameterizedTest
    @CsvSource({"'br, gzip', true", "GZIP;q=0.5, true", "'gzip; q=0.0, br', false", "identity, false"})
    void pagesAreCompressedForBrowsersThatTakeIt(String accepted, boolean compressed) {
        session.put("Accept-Encoding", accepted);
        var page = Managers.getPage(manager, session);
        assertThat(page.answeredHeader("Content-Encoding")).isEqualTo(compressed ? "gzip" : "");
        assertThat(page.answer().contains("Skip to content")).isEqualTo(!compressed);
    }

    @Test
    void aLargeFormIsRefusedBeforeALogin() {
        assertThat(Managers.ask(manager, "POST", "/login", Map.of(), " ".repeat(65_537))
                        .status())
                .isEqualTo(413);
    }
}
