package dev.muster.manager.consensus.raft.ratis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.Test;

class RatisExitTest {
    @Test
    void ratisThrowsInsteadOfEndingTheProcess() {
        RatisExit.forbid();

        assertThatThrownBy(() -> ExitUtils.terminate(1, "cannot bind", null))
                .isInstanceOf(ExitUtils.ExitException.class);
    }
}
