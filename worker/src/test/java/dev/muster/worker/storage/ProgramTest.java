package dev.muster.worker.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramTest {
    @Test
    void keepsTheReasonOfACrashWithoutItsStackTrace() throws InterruptedException {
        var script = "exec >&2; printf 'panic: no node\\n\\ngoroutine 7 [running]:\\n'; seq 20; exit 2";

        var exit = new Program("sh", List.of("-c", script)).run();

        assertThat(exit).isEqualTo(new Program.Exit("sh", 2, "panic: no node"));
    }
}
