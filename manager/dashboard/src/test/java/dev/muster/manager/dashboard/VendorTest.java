package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the third-party scripts are identical to those that were published or bundled. */
class VendorTest {
    private static final Pattern ROW = Pattern.compile("\\| `(\\S+)` \\|.*\\| `([0-9a-f]{64})` \\|");

    @Test
    void everyFileHasItsSum() throws IOException, GeneralSecurityException {
        var rows = ROW.matcher(new String(read("VENDOR.md"), StandardCharsets.UTF_8));
        int files = 0;
        for (; rows.find(); files++) {
            byte[] sum = MessageDigest.getInstance("SHA-256").digest(read(rows.group(1)));
            assertThat(HexFormat.of().formatHex(sum)).as(rows.group(1)).isEqualTo(rows.group(2));
        }
        assertThat(files).isPositive();
    }

    private static byte[] read(String name) throws IOException {
        try (InputStream in = VendorTest.class.getResourceAsStream("/dashboard/vendor/" + name)) {
            assertThat(in).as(name).isNotNull();
            return in.readAllBytes();
        }
    }
}
