package dev.muster.pki;

import java.util.Comparator;
import java.util.List;

/**
 * Puts ChaCha20 before AES. The daemon runs with only the JVM's C1 compiler, which does not use the processor's AES
 * instructions. ChaCha20 is then about four times as fast.
 */
public final class CipherOrder {

    private CipherOrder() {}

    /** The same suites, with ChaCha20 first and the others in their order. */
    public static List<String> fastestFirst(List<String> suites) {
        return suites.stream()
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toList();
    }
}
