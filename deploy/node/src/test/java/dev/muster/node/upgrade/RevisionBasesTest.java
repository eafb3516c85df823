package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.service.ServiceHistory;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ClusterStateBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevisionBasesTest {
    @Test
    void anUpdateAfterARollbackIsComparedWithWhatItReplaced() {
        var now = ControlFixture.NOW;
        var first =
                SpecChange.created("web", ControlFixture.spec("web", "app:1").build(), now);
        var second = SpecChange.updated(
                first.service(), ControlFixture.spec("web", "app:2").build(), now);
        var back = SpecChange.rolledBack(second.service(), now).orElseThrow();
        var third = SpecChange.updated(
                back.service(), ControlFixture.spec("web", "app:3").build(), now);
        var stored = new ClusterStateBuilder().put(third.service());
        List.of(first, second, third)
                .forEach(change -> stored.put(change.revision().orElseThrow()));

        var state = ConvertedState.of(stored.build(), new RevisionBases());

        assertThat(ServiceHistory.of(state, third.service(), true)
                        .getFirst()
                        .getChanges(0)
                        .getBefore())
                .isEqualTo("app:1");
    }
}
