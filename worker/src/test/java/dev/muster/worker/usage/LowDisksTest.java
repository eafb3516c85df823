package dev.muster.worker.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LowDisksTest {
    @ParameterizedTest
    @CsvSource({
        "20000, 3000, well",
        "20000, 1900, low",
        "20000, 95, full",
        "1000000, 11000, well",
        "1000000, 9000, low",
        "500, 90, full"
    })
    void aDiskIsLowBelowATenthUnlessMuchIsLeft(long sizeMib, long freeMib, String expected) {
        var disk = new HostUsage.Disk((sizeMib - freeMib) << 20, sizeMib << 20);
        var low = new LowDisks(Path.of("/data"), () -> Instant.EPOCH).low(Path.of("/data"), disk);
        assertThat(low.map(one -> one.getFull() ? "full" : "low").orElse("well"))
                .isEqualTo(expected);
    }
}
