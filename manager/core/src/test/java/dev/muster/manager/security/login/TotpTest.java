package dev.muster.manager.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpTest {
    private final byte[] key = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);

    /** Appendix B has eight digits, of which a code of six is the end. */
    @ParameterizedTest
    @CsvSource({
        "59, 94287082",
        "1111111109, 07081804",
        "1111111111, 14050471",
        "1234567890, 89005924",
        "2000000000, 69279037",
        "20000000000, 65353130"
    })
    void givesTheCodesOfRfc6238(long second, String code) {
        assertThat(Totp.code(key, Totp.step(Instant.ofEpochSecond(second)))).isEqualTo(code.substring(2));
    }

    @Test
    void aClockMayBeOneStepOff() {
        var time = Instant.ofEpochSecond(1234567890);
        assertThat(Totp.stepOf(key, "005924", time.minusSeconds(31))).isEmpty();
        assertThat(Totp.stepOf(key, "005924", time.minusSeconds(30))).hasValue(Totp.step(time));
        assertThat(Totp.stepOf(key, "005924", time.plusSeconds(59))).hasValue(Totp.step(time));
        assertThat(Totp.stepOf(key, "005924", time.plusSeconds(60))).isEmpty();
    }
}
