package dev.muster.manager.monitoring.health;

import com.google.protobuf.Timestamp;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Timestamps;
import java.util.Comparator;

/** Makes, names and orders problems. Pure. */
public final class Problems {
    /** What fails comes first. Then causes come before their effects, which is the order of the topics. */
    static final Comparator<HealthProblem> WORST_FIRST = Comparator.comparing(
                    (HealthProblem problem) -> !isFailing(problem))
            .thenComparing(problem -> problem.getTopic() != Topic.RESTORE)
            .thenComparing(HealthProblem::getTopic)
            .thenComparing(problem -> Timestamps.instant(problem.getSince()))
            .thenComparing(HealthProblem::getName);

    private Problems() {}

    static HealthProblem.Builder of(Topic topic, String id, Mark mark, Timestamp since, String name, String text) {
        return HealthProblem.newBuilder()
                .setTopic(topic)
                .setId(id)
                .setSeverity(mark == Mark.BAD ? HealthProblem.Severity.FAILING : HealthProblem.Severity.WARNING)
                .setSince(since)
                .setName(name)
                .setText(text);
    }

    public static String key(Topic topic, String id) {
        return topic.name() + "/" + id;
    }

    public static String key(HealthProblem problem) {
        return key(problem.getTopic(), problem.getId());
    }

    public static boolean isFailing(HealthProblem problem) {
        return problem.getSeverity() == HealthProblem.Severity.FAILING;
    }

    public static Mark mark(HealthProblem problem) {
        return isFailing(problem) ? Mark.BAD : Mark.WARN;
    }

    static HealthProblem withMore(HealthProblem problem, String sentence) {
        return problem.toBuilder()
                .setWhy((problem.getWhy() + " " + sentence).strip())
                .build();
    }
}
