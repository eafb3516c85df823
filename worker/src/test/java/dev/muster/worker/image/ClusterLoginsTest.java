package dev.muster.worker.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.worker.image.ImageFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterLoginsTest {
    private final ClusterLogins logins = new ClusterLogins();
    private final List<String> sent = new ArrayList<>();

    @BeforeEach
    void oneLogin() {
        logins.set(Map.of("r.example", "login"));
    }

    /** Asks a registry that accepts one value, and fails otherwise. */
    private String pull(String image, String own, String accepted, Kind otherwise) throws InterruptedException {
        sent.clear();
        return logins.ask(ImageReference.parse(image), own, auth -> {
            sent.add(auth);
            if (!auth.equals(accepted)) {
                throw new ImageFailure(otherwise, "no with " + auth);
            }
            return String.join(",", sent);
        });
    }

    @Test
    void triesTheLoginFirstAndOnlyAtItsRegistry() throws InterruptedException {
        assertThat(pull("R.example:443/app", "own", "login", Kind.UNAUTHORIZED)).isEqualTo("login");
        assertThat(pull("r.example/app", "own", "own", Kind.UNAUTHORIZED)).isEqualTo("login,own");
        assertThat(pull("r.example/app", "own", "own", Kind.NOT_FOUND)).isEqualTo("login,own");
        assertThat(pull("r.example/public", "", "", Kind.UNAUTHORIZED)).isEqualTo("login,");
        assertThat(pull("r.example:5000/app", "own", "own", Kind.UNAUTHORIZED)).isEqualTo("own");
    }

    @Test
    void onlyARefusalSaysThatTheLoginWasTried() {
        assertThatThrownBy(() -> pull("r.example/app", "", "other", Kind.UNAUTHORIZED))
                .hasMessage("no with login. " + RegistryNames.LOGIN_TRIED);
        assertThatThrownBy(() -> pull("r.example/app", "", "other", Kind.NOT_FOUND))
                .hasMessage("no with login");
        assertThatThrownBy(() -> pull("r.example/app", "own", "other", Kind.UNREACHABLE))
                .hasMessage("no with login");
        assertThat(sent).containsExactly("login");
    }

    @Test
    void afterARestartARefusalIsNotFinalUntilManagersHaveAnswered() {
        logins.awaitManagers();
        assertThatThrownBy(() -> pull("r.example/app", "", "login", Kind.UNAUTHORIZED))
                .isInstanceOfSatisfying(
                        ImageFailure.class,
                        failure -> assertThat(failure.temporary()).isTrue());

        logins.set(Map.of());
        assertThatThrownBy(() -> pull("r.example/app", "", "login", Kind.UNAUTHORIZED))
                .isInstanceOfSatisfying(
                        ImageFailure.class,
                        failure -> assertThat(failure.temporary()).isFalse());
    }
}
