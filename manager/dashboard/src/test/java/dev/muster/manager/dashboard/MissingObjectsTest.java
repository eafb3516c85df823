package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Service;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Addresses that lead nowhere. */
class MissingObjectsTest {
    private final Managers cluster = new Managers();
    private final Dashboard manager = cluster.manager();
    private final Map<String, String> session = cluster.signIn(manager);

    @BeforeEach
    void create() {
        var request = CreateServiceRequest.newBuilder();
        request.getSpecBuilder().getAnnotationsBuilder().setName("orders");
        request.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("orders:1");
        cluster.control.services().create(request.build());
    }

    private String missing(String address) {
        var answer = Managers.ask(manager, "GET", "/view" + address, session, "");
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.answer()).contains("<nav");
        return answer.answer();
    }

    @Test
    void aMistypedNameLeadsToTheSimilarOne() {
        assertThat(missing("/services/odrers")).contains("There is no service odrers.", "href=\"/services/orders\"");
        assertThat(missing("/nodes/orders"))
                .contains("There is no node orders.")
                .doesNotContain("Similar names");
        assertThat(missing("/nowhere")).contains("There is no page /nowhere.");
        assertThat(missing("/stacks/%3Cimg%3E")).contains("&lt;img&gt;").doesNotContain("<img>");
    }

    @Test
    void aRemovalLeadsToTheListAndTheOldAddressSaysWhoRemovedIt() {
        Service orders = cluster.state().serviceNamed("orders").orElseThrow();
        String form = "{\"id\":\"%s\",\"version\":\"%d\",\"name\":\"orders\"}"
                .formatted(orders.getId(), orders.getMeta().getVersion());

        assertThat(Managers.ask(manager, "POST", "/do/remove-service", session, form)
                        .answer())
                .contains("orders is removed.", "\"next\":\"/services\"");
        assertThat(missing("/services/orders")).contains("root removed it at 00:00");
    }
}
