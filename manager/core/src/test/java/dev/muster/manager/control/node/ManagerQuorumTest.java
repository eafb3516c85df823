package dev.muster.manager.control.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ChangeSet;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.Reachability;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.registry.Signatures;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.Proposer;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManagerQuorumTest {
    private static final String LAST = "attempting to demote the last manager of the swarm";
    private static final String QUORUM = "can't remove member from the raft: this would result in a loss of quorum";

    /** Managers m1, m2 …: R reachable, U unreachable, N not in the group yet, D demoted and still in it. */
    @ParameterizedTest
    @CsvSource({
        "R,     m1, LAST",
        "RR,    m1, ",
        "RU,    m1, QUORUM",
        "RU,    m2, ",
        "RRR,   m3, ",
        "RRU,   m2, QUORUM",
        "RRU,   m3, ",
        "RRRUU, m1, QUORUM",
        "RRRUU, m5, ",
        "RRRRU, m1, ",
        "RN,    m2, ",
        "RDR,   m3, ",
        "RD,    m1, LAST",
        "DRR,   m2, ",
    })
    void demotionsThatLeaveNoQuorumAreRefused(String managers, String demoted, String refusal) {
        var log = new LocalLog(new ClusterStates());
        var changes = new ChangeSetBuilder(Instant.EPOCH, "test");
        for (int i = 0; i < managers.length(); i++) {
            changes.create(node("m" + (i + 1), managers.charAt(i)));
        }
        log.propose(changes.build());
        var state = log.states().current();

        String answer = "";
        try {
            ManagerQuorum.requireDemotion(state, state.node(demoted).orElseThrow());
        } catch (ControlFailure e) {
            answer = e.text();
        }

        assertThat(answer).isEqualTo(refusal == null ? "" : refusal.equals("LAST") ? LAST : QUORUM);
    }

    @Test
    void ofTwoManagersThatAreDemotedAtOnceOneStays() {
        var log = new LocalLog(new ClusterStates());
        log.propose(new ChangeSetBuilder(Instant.EPOCH, "test")
                .create(node("m1", 'R'))
                .create(node("m2", 'R'))
                .build());
        var first = nodes(log, log);
        var overtaken = new Proposer() {
            private boolean overtook;

            @Override
            public List<ProposalResult> propose(List<ChangeSet> changeSets) {
                if (!overtook) {
                    overtook = true;
                    first.update(demotion(log, "m1"));
                }
                return log.propose(changeSets);
            }

            @Override
            public ClusterState read() {
                return log.read();
            }
        };

        assertThatThrownBy(() -> nodes(overtaken, log).update(demotion(log, "m2")))
                .isInstanceOf(ControlFailure.class)
                .hasMessage(LAST);
        assertThat(log.read().node("m2").orElseThrow().getSpec().getRole()).isEqualTo(NodeRole.ROLE_MANAGER);
    }

    private static Nodes nodes(Proposer proposer, LocalLog log) {
        return new Nodes(
                new Transactions(proposer, log.states(), Signatures.NONE, () -> Instant.EPOCH), () -> Instant.EPOCH);
    }

    private static UpdateNodeRequest demotion(LocalLog log, String id) {
        var node = log.read().node(id).orElseThrow();
        return UpdateNodeRequest.newBuilder()
                .setId(id)
                .setVersion(node.getMeta().getVersion())
                .setSpec(node.getSpec().toBuilder().setRole(NodeRole.ROLE_WORKER))
                .build();
    }

    private static Node node(String id, char kind) {
        var node = Node.newBuilder().setId(id).setRole(NodeRole.ROLE_MANAGER);
        node.getSpecBuilder().setRole(kind == 'D' ? NodeRole.ROLE_WORKER : NodeRole.ROLE_MANAGER);
        node.getManagerStatusBuilder()
                .setRaftMemberId(id + ".log")
                .setReachability(
                        switch (kind) {
                            case 'R', 'D' -> Reachability.REACHABILITY_REACHABLE;
                            case 'U' -> Reachability.REACHABILITY_UNREACHABLE;
                            default -> Reachability.REACHABILITY_UNKNOWN;
                        });
        return node.build();
    }
}
