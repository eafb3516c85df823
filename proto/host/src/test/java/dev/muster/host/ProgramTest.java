package dev.muster.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class ProgramTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private static Program sh(String script) {
        return new Program("sh", "-c", script);
    }

    private static List<String> processesWith(String argument) throws InterruptedException {
        var found = new ArrayList<String>();
        var _ = new Program("pgrep", "--full", "^sleep " + argument).run(found::add);
        return found;
    }

    private static void awaitNoProcessWith(String argument) throws InterruptedException {
        while (!processesWith(argument).isEmpty()) {
            Thread.onSpinWait();
        }
    }

    @Test
    void keepsTheReasonOfACrashWithoutItsStackTrace() throws InterruptedException {
        var exit = sh("exec >&2; printf 'panic: no node\\n\\ngoroutine 7 [running]:\\n'; seq 20; exit 2")
                .run();

        assertThat(exit).isEqualTo(new Program.Exit("sh", 2, List.of("panic: no node")));
    }

    @Test
    void keepsOnlyTheLastErrors() throws InterruptedException {
        assertThat(sh("seq 9 >&2; exit 3").run().failure()).hasMessage("sh failed: 5; 6; 7; 8; 9");
    }

    @Test
    void theTimeLimitAlsoEndsChildrenWhoseParentIsGone() throws InterruptedException {
        var program = sh("(sleep 7001 &); sleep 7001").timeout(Duration.ofMillis(500));

        assertThatThrownBy(program::run).hasMessage("sh did not finish within 500 ms");
        awaitNoProcessWith("7001");
    }

    @Test
    void aChildThatHoldsTheOutputDoesNotHoldTheCaller() throws Exception {
        var child = sh("sleep 7002 & echo $!; sleep 0.2").answer(LONG);

        assertThat(child).matches("\\d+");
        ProcessHandle.of(Long.parseLong(child)).ifPresent(ProcessHandle::destroy);
    }

    @Test
    void passesInputAndOutputThatAreLargerThanAPipe() throws InterruptedException {
        var output = new ByteArrayOutputStream();

        new Program("cat").input(new byte[1 << 20]).capture(output, 2 << 20).check();

        assertThat(output.size()).isEqualTo(1 << 20);
    }

    @Test
    void endlessOutputIsCutOff() throws InterruptedException {
        var output = new ByteArrayOutputStream();

        assertThat(new Program("yes").capture(output, 4).code()).isNotZero();
        assertThat(output.toString(UTF_8)).isEqualTo("y\ny\n");
    }

    @Test
    void getsOnlyThePathAndIsTheFirstToGoWithoutMemory() throws IOException {
        assertThat(sh("echo \"home=$HOME\"; cat /proc/self/oom_score_adj").answer(LONG))
                .isEqualTo("home=\n800");
    }

    @Test
    @Tag("kernel")
    void aConfinedProgramTakesEvenChildrenInOtherSessionsWithIt() throws Exception {
        var program = sh("setsid sleep 7003 >&- 2>&- & id -u").confine(OptionalInt.of(65_530));

        assertThat(program.answer(LONG)).isEqualTo("65530");
        awaitNoProcessWith("7003");
    }

    @Test
    @Tag("kernel")
    void anIsolatedProgramHasNoPrivilegesNoNetworkAndNoFiles() throws IOException {
        var program = sh("id -u; ip -o link show up; grep NoNewPrivs /proc/self/status; ulimit -f")
                .isolate();

        assertThat(program.answer(LONG).lines()).containsExactly("65529", "NoNewPrivs:\t1", "0");
    }

    /** Stands for a daemon. */
    public static final class Parent {
        private Parent() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            try (var memory = new MemoryDirectory("test")) {
                sh("echo secret >key; pwd; exec sleep 7004")
                        .directory(memory.path())
                        .run(System.out::println)
                        .check();
            }
        }
    }

    @Test
    void diesWithADaemonThatIsKilledAndLeavesNoSecret() throws Exception {
        var java = System.getProperty("java.home") + "/bin/java";
        try (var daemon =
                new Program(java, "-cp", System.getProperty("java.class.path"), Parent.class.getName()).start()) {
            var memory = Path.of(new BufferedReader(new InputStreamReader(daemon.output(), UTF_8)).readLine());
            assertThat(memory.resolve("key")).hasContent("secret");
            while (processesWith("7004").isEmpty()) {
                Thread.onSpinWait();
            }

            daemon.handle().destroyForcibly();

            awaitNoProcessWith("7004");
            while (Files.exists(memory)) {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void namesAProgramThatIsMissing() {
        assertThatThrownBy(new Program("no-such")::run).hasMessage("no-such is not installed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HAProxy version 2.4.24-0ubuntu0.22.04.1 2023/10/31 | 2.4.24 | true
            HAProxy version 2.6.12-1+deb12u1 2023/12/16        | 2.6.12 | false
            HAProxy version 2.10.0                             | 2.10.0 | false
            HAProxy version dev                                | ''     | false
            """)
    void comparesAVersionWithTheOldestThatWorks(String line, String version, boolean old) throws IOException {
        var file = Files.writeString(directory.resolve("haproxy"), "#!/bin/sh\necho '" + line + "'\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();

        var found = Tool.HAPROXY.find(new SearchPath(directory.toString()));

        assertThat(found).contains(new Tool.Installed(file, version, Optional.empty()));
        assertThat(Tool.HAPROXY.problem(found).orElse("").startsWith("haproxy 2.4.24 is too old: routes need 2.6"))
                .isEqualTo(old);
    }

    @Test
    void pausesDoubleUpToTheLongestHoweverManyAttemptsFail() {
        var backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

        assertThat(LongStream.of(0, 1, 2, 3, 4, Long.MAX_VALUE)
                        .map(failures -> backoff.after(failures).toSeconds()))
                .containsExactly(0L, 1L, 2L, 4L, 5L, 5L);
    }
}
