package dev.muster.manager.dashboard.view.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Cause;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.ServiceCondition;
import dev.muster.manager.monitoring.health.ServiceHealth;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sentence on top of a service's page, and what it says of a revision. */
class ServiceSummariesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        OK   | 4 | 4 | healthy  | ''                          | ''                  | web is healthy.             | ''
        RUN  | 2 | 4 | starting | ''                          | ''                  | web is starting.            | ''
        WARN | 3 | 4 | ''       | Slot 2 fails: exit code 1.  | It rolls back next. | Slot 2 fails: exit code 1.  | It rolls back next.
        BAD  | 0 | 4 | ''       | 4 tasks wait: no suitable node. | ''                  | 4 tasks wait: no suitable node. | ''
        OFF  | 0 | 0 | stopped  | ''                          | ''                  | web is stopped.             | No task is desired.
        """)
    void saysHowItIs(
            Mark mark,
            long running,
            long desired,
            String status,
            String reason,
            String risk,
            String sentence,
            String more) {
        var health = new ServiceHealth(
                "id",
                "web",
                running,
                desired,
                mark,
                Instant.EPOCH,
                reason,
                Cause.NONE,
                false,
                ServiceCondition.other(status),
                Instant.MAX);
        Summary summary = ServiceSummaries.of(health, risk);
        assertThat(summary.sentence()).isEqualTo(sentence);
        assertThat(summary.more()).isEqualTo(more);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        image                                | Revision 41 changed the image, not the environment.
        environment.A environment.B          | Revision 41 changed the environment, not the image.
        image environment.A                  | Revision 41 changed the image and the environment.
        deploy.resources.limits.memory image | Revision 41 changed limits and the image, not the environment.
        hostname                             | Revision 41 changed settings.
        forced restarts                      | Revision 41 changed nothing: somebody forced a restart.
        ''                                   | ''
        """)
    void aRevisionSaysWhatItLeftAlone(String fields, String status) {
        List<String> names = fields.isEmpty()
                ? List.of()
                : fields.equals("forced restarts") ? List.of(fields) : List.of(fields.split(" ", -1));
        assertThat(RevisionChanges.text(41, names)).isEqualTo(status);
    }
}
