package dev.muster.manager.control.sops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.host.Program;
import dev.muster.host.SearchPath;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Encrypts as a user does, with the sops of {@code deploy/host-setup.sh}. Without that, it skips the test. */
public final class RealSops {
    /** For a daemon that has sops. */
    public static final Map<String, String> ENVIRONMENT = Map.of("PATH", "/opt/muster-tests/go-sops/bin");

    private RealSops() {}

    public static String encrypt(String name, String text, String publicKeys) {
        return new String(encrypt(name, text.getBytes(UTF_8), "--age", publicKeys), UTF_8);
    }

    /** @param name decides the format */
    static byte[] encrypt(String name, byte[] content, String... options) {
        var sops = new SearchPath(ENVIRONMENT.get("PATH")).find("sops");
        assumeTrue(sops.isPresent(), "sops is not installed");
        var arguments = new ArrayList<>(List.of("--config", "/dev/null", "encrypt", "--filename-override", name));
        arguments.addAll(List.of(options));
        var output = new ByteArrayOutputStream();
        try {
            new Program(sops.orElseThrow().toString(), arguments)
                    .input(content)
                    .timeout(Duration.ofMinutes(1))
                    .capture(output, 4 << 20)
                    .check();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return output.toByteArray();
    }
}
