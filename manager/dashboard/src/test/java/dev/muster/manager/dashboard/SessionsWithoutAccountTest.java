package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.AuditText;
import dev.muster.api.UpdateUserRequest;
import dev.muster.rpc.UserRole;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SessionsWithoutAccountTest {
    private final Managers managers = new Managers();
    private final Dashboard first = managers.manager();
    private final Dashboard second = managers.manager();

    @Test
    void signingOutRootEndsTheSessionsOfLinksOnEveryManager() {
        var one = managers.signIn(first);
        var other = managers.signIn(second);

        assertThat(Managers.ask(first, "POST", "/do/sign-out", one, "{\"user\": \"root\"}")
                        .status())
                .isEqualTo(200);

        assertThat(Managers.getPage(second, one).status()).isEqualTo(401);
        assertThat(Managers.getPage(second, other).status()).isEqualTo(401);
        var entry = managers.state().audit().lastEntry().getValue();
        assertThat(entry.getAction() + " " + AuditText.objects(entry)).isEqualTo("EndSessions user root");
        managers.now = managers.now.plusSeconds(1);
        assertThat(Managers.getPage(second, managers.signIn(first)).status()).isEqualTo(200);
    }

    @Test
    void aPersonOfAProviderCanBeSignedOut() {
        var credentials = managers.sessions.startExternal("oidc:ann", UserRole.ADMIN, managers.now);
        var session = Map.of("Cookie", credentials.cookie(), "Muster-Key", credentials.key());
        assertThat(Managers.getPage(first, session).status()).isEqualTo(200);

        managers.control
                .users()
                .update(UpdateUserRequest.newBuilder()
                        .setName("oidc:ann")
                        .setEndSessions(true)
                        .build());

        assertThat(Managers.getPage(first, session).status()).isEqualTo(401);
    }

    @Test
    void noAccountCanBeCalledRoot() {
        assertThatThrownBy(() -> managers.control.invitations().create("Root", "admin"))
                .hasMessageContaining("reserved");
    }

    @Test
    void signingInWithTheFirstAccountEndsTheSessionOfTheLink() {
        var link = managers.signIn(first);
        var account = "{\"user\": \"ann\", \"name\": \"ann\", \"role\": \"admin\", \"password\": \"long enough now\"}";
        Managers.ask(first, "POST", "/do/add-user", link, account);

        var ann = Managers.session(Managers.ask(first, "POST", "/login", link, account));

        assertThat(Managers.getPage(second, ann).status()).isEqualTo(200);
        assertThat(Managers.getPage(second, link).status()).isEqualTo(401);
    }
}
