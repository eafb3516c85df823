package dev.muster.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;

/** The output of {@code node --test --test-reporter=tap}, and its exit code. */
record BrowserReport(int exitCode, String output) {
    /** A test's line, and the indented lines with its details. */
    private static final Pattern RESULT = Pattern.compile("(?m)^(not )?ok \\d+ - (.*)(?:\\n  .*)*+");

    /** One JUnit test for each test of the browser. A skipped one fails. Throws if the report is not complete. */
    List<DynamicTest> tests() {
        var results = RESULT.matcher(output).results().toList();
        assertThat(results).as(() -> output).isNotEmpty();
        assertThat(output).contains("\n1.." + results.size() + "\n");
        if (results.stream().allMatch(BrowserReport::passed)) {
            assertThat(exitCode).as(() -> output).isZero();
        }
        return results.stream()
                .map(result -> DynamicTest.dynamicTest(result.group(2), () -> {
                    if (!passed(result)) {
                        throw new AssertionError(result.group());
                    }
                }))
                .toList();
    }

    private static boolean passed(MatchResult result) {
        return result.group(1) == null && !result.group(2).contains(" # ");
    }
}
