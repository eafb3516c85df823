package dev.muster.manager.consensus.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumCheckTest {
    private final ScriptedReadLog log = new ScriptedReadLog("a");
    private final ClusterStates states = new ClusterStates();

    private Optional<String> problem() {
        return new QuorumCheck(log, states).problem();
    }

    @Test
    void aMajorityIsEnough() {
        log.there = Set.of("b");
        assertThat(problem()).isEmpty();
    }

    @Test
    void withoutOneTheSilentAreNamedWithWhatToDo() {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "test");
        var node = Node.newBuilder().setId("n2");
        node.getDescriptionBuilder().setHostname("host-2");
        node.getManagerStatusBuilder().setRaftMemberId("b").setAddress("10.0.0.2:2377");
        assertThat(new LocalLog(states)
                        .propose(changes.create(node.build()).build())
                        .accepted())
                .isTrue();

        assertThat(problem().orElseThrow())
                .startsWith("2 of 3 managers do not respond: c:2378, host-2 (10.0.0.2:2377).")
                .containsSubsequence("Try again", "Bring 1 of them back", "muster swarm init --force-new-cluster");
    }

    @Test
    void bothMajoritiesCountWhileTheMembersChange() {
        log.voters = List.of(Set.of("a", "b", "c"), Set.of("a", "d"));
        log.there = Set.of("b", "c");
        assertThat(problem().orElseThrow()).startsWith("1 of 4 managers do not respond: d:2378.");
        log.there = Set.of("b", "d");
        assertThat(problem()).isEmpty();
    }

    @Test
    void aJoiningManagerLearnsWhyThereIsNoLeader() {
        log.voters = List.of();
        assertThat(problem().orElseThrow()).contains("have not added this one yet");
    }
}
