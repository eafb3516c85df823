package dev.muster.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;

class BrowserReportTest {
    @Test
    void eachTestOfTheBrowserHasItsOwnResult() throws Throwable {
        var tests = new BrowserReport(1, """
            TAP version 13
            # Subtest: one
            ok 1 - one
              duration_ms: 4.8
            not ok 2 - two
              error: '1 == 2'
            ok 3 - three # SKIP
            1..3
            """).tests();

        assertThat(tests).map(DynamicTest::getDisplayName).containsExactly("one", "two", "three # SKIP");
        tests.get(0).getExecutable().execute();
        assertThatThrownBy(tests.get(1).getExecutable()::execute).hasMessage("not ok 2 - two\n  error: '1 == 2'");
        assertThatThrownBy(tests.get(2).getExecutable()::execute).hasMessageContaining("SKIP");
    }

    @Test
    void anIncompleteReportOrAnUnexplainedExitCodeFails() {
        assertThatThrownBy(new BrowserReport(0, "\n1..0\n")::tests).isInstanceOf(AssertionError.class);
        assertThatThrownBy(new BrowserReport(0, "ok 1 - one\n")::tests).isInstanceOf(AssertionError.class);
        assertThatThrownBy(new BrowserReport(1, "ok 1 - one\n1..1\n")::tests).isInstanceOf(AssertionError.class);
    }
}
