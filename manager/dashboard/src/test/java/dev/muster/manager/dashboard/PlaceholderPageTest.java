package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.dashboard.PlaceholderPage.Reason;
import dev.muster.manager.dashboard.view.Freshness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceholderPageTest {
    private static AskedExchange ask(Reason reason, String path) throws IOException {
        var others = List.of(new Freshness.Peer("host-2", "https://10.0.0.2:9377"));
        var exchange = new AskedExchange("GET", path, Map.of(), "");
        new PlaceholderPage(reason, "the <disk> is full", others).handle(exchange);
        return exchange;
    }

    @ParameterizedTest
    @CsvSource({"LOCKED,muster swarm unlock", "STARTING,muster info", "DEMOTED,muster dashboard"})
    void saysWhyThereIsNothingAndWhatToDo(Reason reason, String command) throws IOException {
        AskedExchange page = ask(reason, "/services/web");
        assertThat(page.status()).isEqualTo(503);
        assertThat(page.answeredHeader("Retry-After")).isNotEmpty();
        assertThat(page.answer())
                .contains(
                        "<h1>" + reason.sentence() + "</h1>",
                        "<code>" + command + "</code>",
                        "the &lt;disk&gt; is full",
                        "href=\"https://10.0.0.2:9377/services/web\"");
    }

    @Test
    void leadsAnOpenPageToTheSameAddressOnOtherManagers() throws IOException {
        assertThat(ask(Reason.STARTING, "/view/nodes").answer()).contains("href=\"https://10.0.0.2:9377/nodes\"");
    }

    @Test
    void hasItsStyle() throws IOException {
        String page = ask(Reason.LOCKED, "/").answer();
        int begin = page.indexOf("/assets/");
        assertThat(ask(Reason.LOCKED, page.substring(begin, page.indexOf('"', begin)))
                        .status())
                .isEqualTo(200);
    }
}
