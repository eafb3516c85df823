package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import dev.muster.manager.dashboard.view.user.FactorKey;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class FactorKeyTest {
    @Test
    void theQrCodeHasTheAddressThatAppsExpect() throws ReaderException {
        var key = FactorKey.of(new Managers().control.users().secondFactors().offer("ann@example.com"));

        var squares = new BitMatrix(key.size() - 8);
        Pattern.compile("M(\\d+) (\\d+)h1v1h-1z")
                .matcher(key.path())
                .results()
                .forEach(at -> squares.set(Integer.parseInt(at.group(1)) - 4, Integer.parseInt(at.group(2)) - 4));

        assertThat(new Decoder().decode(squares).getText())
                .isEqualTo("otpauth://totp/Muster:ann%40example.com%20(c1)?secret="
                        + key.text().replace(" ", "") + "&issuer=Muster");
    }
}
