package dev.muster.manager.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberIdTest {
    /** The first two are snapshots from before the promotion. */
    @ParameterizedTest
    @CsvSource({
        "ROLE_WORKER, '', false",
        "ROLE_WORKER, n1.earlier, false",
        "ROLE_MANAGER, n1.log, false",
        "ROLE_WORKER, n1.log, true"
    })
    void onlyTheDemotionOfThePresentMemberCounts(NodeRole role, String member, boolean expected) {
        var node = Node.newBuilder();
        node.getSpecBuilder().setRole(role);
        node.getManagerStatusBuilder().setRaftMemberId(member);
        assertThat(new MemberId("n1", "log").isDemoted(node.build())).isEqualTo(expected);
    }
}
