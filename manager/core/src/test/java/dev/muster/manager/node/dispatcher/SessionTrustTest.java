package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.TrustRule;
import org.junit.jupiter.api.Test;

class SessionTrustTest {
    @Test
    void connectedNodesGetANewTrustRule() {
        var fixture = new DispatcherFixture();
        var agent = fixture.agent("node3");
        var rule = TrustRule.newBuilder().setPattern("*").build();
        var changes = Cluster3.changes()
                .update(fixture.cluster.state().cluster().orElseThrow().toBuilder()
                        .addTrustRules(rule)
                        .build());

        fixture.cluster.propose(changes);
        fixture.dispatcher.passUpdates();

        assertThat(agent.stream.sent.getLast().getTrustRulesList()).containsExactly(rule);
    }
}
