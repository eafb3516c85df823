package dev.muster.manager.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PasswordsTest {
    private final Passwords passwords = new Passwords(new SecureRandom());

    @Test
    void knowsTheirOwnPasswordOnly() {
        var kept = passwords.keep("correct horse battery").orElseThrow();

        assertThat(passwords.check("correct horse battery", Optional.of(kept))).contains(true);
        assertThat(passwords.check("correct horse batterY", Optional.of(kept))).contains(false);
        assertThat(passwords.check("correct horse battery", Optional.empty())).contains(false);
    }

    @Test
    void equalPasswordsAreKeptDifferently() {
        var one = passwords.keep("correct horse battery").orElseThrow();
        var other = passwords.keep("correct horse battery").orElseThrow();
        assertThat(one.getHash()).isNotEqualTo(other.getHash());
        assertThat(one.getMemoryKib()).isEqualTo(19456);
        assertThat(one.getRounds()).isEqualTo(2);
    }
}
