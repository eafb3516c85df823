package dev.muster.manager.control.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AuditEntry;
import dev.muster.api.CreateUserRequest;
import dev.muster.api.ListUsersRequest;
import dev.muster.api.ListedSession;
import dev.muster.api.RemoveUserRequest;
import dev.muster.api.UpdateUserRequest;
import dev.muster.api.User;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.security.login.SignIn;
import org.junit.jupiter.api.Test;

class UsersTest {
    private static final String PASSWORD = "correct horse battery";

    private final ControlFixture fixture = new ControlFixture();
    private final Users users = fixture.control.users();

    private User create(String name, String role) {
        return users.create(CreateUserRequest.newBuilder()
                        .setName(name)
                        .setRole(role)
                        .setPassword(PASSWORD)
                        .build())
                .getUser();
    }

    private User update(UpdateUserRequest.Builder request) {
        return users.update(request.build()).getUser();
    }

    private SignIn signIn(String name, String password) {
        return users.signIn(session(name), password, SecondFactors.Proof.NONE, false);
    }

    private static ListedSession session(String name) {
        return ListedSession.newBuilder().setName(name).setAddress("10.0.0.7").build();
    }

    @Test
    void nobodyIsToldThePasswordsHash() {
        var ann = create("ann", "operator");
        assertThat(ann.hasPassword()).isFalse();
        assertThat(users.list(ListUsersRequest.getDefaultInstance()).getUsersList())
                .containsExactly(ann);
        assertThat(fixture.state().userNamed("Ann").orElseThrow().hasPassword()).isTrue();
    }

    @Test
    void refusesWhatIsNoUser() {
        create("ann", "admin");
        assertThatThrownBy(() -> create("ANN", "viewer")).hasMessageContaining("user ANN already exists");
        assertThatThrownBy(() -> create("a b", "viewer")).hasMessageContaining("invalid user name");
        assertThatThrownBy(() -> create("bob", "king")).hasMessageContaining("invalid role 'king'");
        assertThatThrownBy(() ->
                        update(UpdateUserRequest.newBuilder().setName("ann").setPassword("eleven char")))
                .hasMessageContaining("must have 12 to");
    }

    @Test
    void theLastAdminStays() {
        create("ann", "admin");
        create("bob", "operator");
        var ann = RemoveUserRequest.newBuilder().setName("ann").build();
        assertThatThrownBy(() -> users.remove(ann)).hasMessageContaining("ann is the last admin");
        assertThatThrownBy(() ->
                        update(UpdateUserRequest.newBuilder().setName("ann").setRole("viewer")))
                .hasMessageContaining("ann is the last admin");

        update(UpdateUserRequest.newBuilder().setName("bob").setRole("admin"));
        users.remove(ann);
        assertThat(fixture.state().userNamed("ann")).isEmpty();
    }

    @Test
    void anotherRoleOrPasswordEndsSessions() {
        long epoch = create("ann", "viewer").getSessionEpoch();
        assertThat(update(UpdateUserRequest.newBuilder().setName("ann").setRole("viewer"))
                        .getSessionEpoch())
                .isEqualTo(epoch);
        assertThat(update(UpdateUserRequest.newBuilder().setName("ann").setRole("operator"))
                        .getSessionEpoch())
                .isEqualTo(epoch + 1);
        assertThat(update(UpdateUserRequest.newBuilder().setName("ann").setPassword("another password"))
                        .getSessionEpoch())
                .isEqualTo(epoch + 2);
        assertThat(update(UpdateUserRequest.newBuilder().setName("ann").setEndSessions(true))
                        .getSessionEpoch())
                .isEqualTo(epoch + 3);
    }

    @Test
    void loginsAreKeptAndFailedOnesAreNot() {
        create("ann", "viewer");
        long version = fixture.state().version();
        assertThat(signIn("ann", "wrong")).isEqualTo(new SignIn.Unknown());
        assertThat(signIn("nobody", PASSWORD)).isEqualTo(new SignIn.Unknown());
        assertThat(fixture.state().version()).isEqualTo(version);

        assertThat(signIn("ann", PASSWORD))
                .isInstanceOfSatisfying(
                        SignIn.Known.class,
                        known -> assertThat(known.user().hasLastLogin()).isTrue());
        assertThat(fixture.state().audit().values())
                .extracting(AuditEntry::getAction)
                .containsExactly("Login");
    }

    @Test
    void wrongPasswordsDelayOthersButNotTheUsersBrowser() {
        create("ann", "viewer");
        for (int i = 0; i < 5; i++) {
            signIn("ann", "guess " + i);
        }
        assertThat(signIn("ann", PASSWORD)).isInstanceOf(SignIn.Later.class);
        assertThat(users.signIn(session("ann"), PASSWORD, SecondFactors.Proof.NONE, true))
                .isInstanceOf(SignIn.Known.class);
    }
}
