package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.api.ServiceRevision;
import dev.muster.api.Task;
import dev.muster.manager.control.gate.AskedExchange;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonListTest {

    /** Tasks of revisions 1 and 2, in turns. */
    private static JsonNode tasks(int count) throws IOException {
        var forms = new TaskJson(List.of());
        var exchange = new AskedExchange();
        JsonList.send(
                exchange,
                IntStream.range(0, count)
                        .mapToObj(i -> Task.newBuilder()
                                .setId("t" + i)
                                .setServiceId("web")
                                .setRevision(1 + i % 2)
                                .build())
                        .map(task -> forms.of(task, JsonListTest::revision)));
        assertThat(exchange.status()).isEqualTo(200);
        return new ObjectMapper().readTree(exchange.answer());
    }

    private static ServiceRevision revision(String id) {
        var revision = ServiceRevision.newBuilder();
        revision.getTaskBuilder().getContainerBuilder().setImage("web").addEnv("WORD=" + id);
        return revision.build();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3000})
    void everyTaskIsThereWithTheSpecOfItsOwnRevision(int count) throws IOException {
        assertThat(tasks(count))
                .map(task -> task.path("ID").asText() + " "
                        + task.at("/Spec/ContainerSpec/Env/0").asText())
                .isEqualTo(IntStream.range(0, count)
                        .mapToObj(i -> "t" + i + " WORD=web." + (1 + i % 2))
                        .toList());
    }
}
