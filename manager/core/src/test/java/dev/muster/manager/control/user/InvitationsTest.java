package dev.muster.manager.control.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.ListUsersRequest;
import dev.muster.api.ListedSession;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.security.login.SignIn;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Ann has an account, and a link to choose its password. */
class InvitationsTest {
    private static final String PASSWORD = "correct horse battery";

    private final ControlFixture fixture = new ControlFixture();
    private final Invitations invitations = fixture.control.invitations();
    private String code = "";

    private void invite() {
        invitations.create("ann", "operator");
        code = invitations.make("ann");
    }

    private void accept(String name, String with) {
        invitations.accept(session(name), with, PASSWORD);
    }

    private boolean isKnown() {
        return fixture.control.users().signIn(session("ann"), PASSWORD, SecondFactors.Proof.NONE, false)
                instanceof SignIn.Known;
    }

    private static ListedSession session(String name) {
        return ListedSession.newBuilder().setName(name).setAddress("192.0.2.1").build();
    }

    @Test
    void aLinkGivesTheAccountItsPasswordOnce() {
        invite();
        assertThat(isKnown()).isFalse();
        accept("ann", code);
        assertThat(isKnown()).isTrue();
        assertThatThrownBy(() -> accept("ann", code)).hasMessageContaining("this link has been used");
    }

    @Test
    void aLinkIsForItsUserForADayAndUntilTheNextOne() {
        invite();
        invitations.create("bob", "viewer");
        assertThatThrownBy(() -> accept("bob", code)).hasMessageContaining("this link has been used");
        assertThatThrownBy(() -> accept("eve", code)).hasMessageContaining("this link has been used");
        assertThatThrownBy(() -> accept("ann", "")).hasMessageContaining("this link has been used");
        String second = invitations.make("ann");
        assertThatThrownBy(() -> accept("ann", code)).hasMessageContaining("this link has been used");
        fixture.now = fixture.now.plus(Duration.ofDays(1));
        assertThatThrownBy(() -> accept("ann", second)).hasMessageContaining("older than a day");
        assertThat(isKnown()).isFalse();
    }

    @Test
    void nobodyIsToldWhatALinkIsMadeOf() {
        invite();
        assertThat(fixture.control
                        .users()
                        .list(ListUsersRequest.getDefaultInstance())
                        .getUsersList())
                .allSatisfy(user -> assertThat(user.getInvitation().isEmpty()).isTrue());
        assertThat(fixture.state()
                        .userNamed("ann")
                        .orElseThrow()
                        .getInvitation()
                        .toStringUtf8())
                .doesNotContain(code);
    }
}
