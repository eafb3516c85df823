package dev.muster.manager.service.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.state.ChangeSetBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan says about another number of members, on four nodes that take one each. */
class ScaleConsequencesTest {
    private final Simulation cluster = new Simulation(1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 1 | ! db keeps only 1 of its 3 members; db-2 keeps its data; db-3 keeps its data; db: 2 tasks stop
            4 | 2 | ! db keeps only 2 of its 4 members; db-3 keeps its data; db-4 keeps its data; db: 2 tasks stop
            3 | 2 | db-3 keeps its data; db: 1 task stops
            2 | 0 | db-1 keeps its data; db-2 keeps its data; db: 2 tasks stop
            3 | 4 | db: 1 task starts
            4 | 5 | ! db: 1 task cannot start until there are more usable nodes
            3 | 6 | ! db: 2 tasks cannot start until there are more usable nodes; db: 1 task starts
            6 | 5 | db: 1 task stops
            """)
    void saysWhatBecomesOfTheMembers(int from, int to, String expected) {
        cluster.nodes(4);
        var spec = Quorum.members("db", Math.min(from, 4));
        spec.getTaskBuilder().getPlacementBuilder().setMaxReplicas(1);
        cluster.create(spec);
        cluster.run(Duration.ofSeconds(30));
        cluster.update(
                "db",
                next -> next.setReplicated(
                        next.getReplicatedBuilder().setReplicas(from).build()));
        cluster.run(Duration.ofSeconds(30));
        var scaled = cluster.state().serviceNamed("db").orElseThrow().toBuilder();
        scaled.getSpecBuilder().getReplicatedBuilder().setReplicas(to);

        List<Consequence> all =
                Consequences.of(cluster.state(), new ChangeSetBuilder(cluster.now(), "test").update(scaled.build()));

        assertThat(all)
                .map(one -> (one.getLoss() ? "! " : "") + one.getText().split(",", -1)[0])
                .containsExactly(expected.split("; ", -1));
        assertThat(ConsequenceLists.lossTexts(ConsequenceLists.withoutTaskCounts(all)))
                .isEqualTo(ConsequenceLists.lossTexts(all));
    }
}
