package dev.muster.node.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.manager.consensus.raft.MemberId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalManagerTest {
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
        assertThat(LocalManager.isDemoted(node.build(), new MemberId("n1", "log")))
                .isEqualTo(expected);
    }
}
