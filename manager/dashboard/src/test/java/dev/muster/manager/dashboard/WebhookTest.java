package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FollowedStack;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.query.FollowedStacks;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookTest {
    private final Managers managers = new Managers();

    private int post(String token) {
        return Managers.ask(managers.manager(), "POST", "/webhook/" + token, Map.of(), "any content")
                .status();
    }

    @Test
    void needsTheStacksTokenAndNoSession() {
        managers.log.propose(new ChangeSetBuilder(managers.now, "test")
                .create(FollowedStack.newBuilder()
                        .setId("shop")
                        .setWebhookToken("right")
                        .build())
                .build());

        assertThat(post("wrong")).isEqualTo(404);
        assertThat(FollowedStacks.all(managers.state()).getFirst().getCheckRequested())
                .isFalse();
        assertThat(post("right")).isEqualTo(202);
        assertThat(FollowedStacks.all(managers.state()).getFirst().getCheckRequested())
                .isTrue();
    }
}
