package dev.muster.worker.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmJsonTest {
    @ParameterizedTest
    @CsvSource({
        "task: non-zero exit (3), EXITED, 3",
        "task: non-zero exit (137): dockerexec: unhealthy container, UNHEALTHY, ''",
        "starting container failed, OTHER, ''",
        "'', NONE, ''"
    })
    void theErrorOfATaskGetsAReason(String error, Code code, String subject) {
        var json = new JsonMapper().createObjectNode().put("DesiredState", "shutdown");
        json.putObject("Status").put("State", "failed").put("Err", error);

        assertThat(Explained.of(SwarmJson.task(json))).isEqualTo(Explained.of(code, subject, error));
    }
}
