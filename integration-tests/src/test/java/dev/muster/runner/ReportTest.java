package dev.muster.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
    @Test
    void aFailureIsReadableAndNamesTheCommandThatRepeatsIt(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("TEST-junit-jupiter.xml"), """
            <testsuite>
            <testcase name="adds()" classname="dev.muster.a.SumTest" time="1,200.4"/>
            <testcase name="divides(int)[2]" classname="dev.muster.a.SumTest$Inner" time="1">
            <failure message="expected: 1&#10; but was: &lt;2&gt;"><![CDATA[AssertionError: expected: 1
             but was: <2>
              at org.assertj.Fail.fail(Fail.java:1)
              at dev.muster.a.SumTest.divides(SumTest.java:7)
            ]]></failure></testcase>
            <testcase name="first()" classname="dev.muster.b.StepsIT" time="0"><error>no cluster</error></testcase>
            <testcase name="second()" classname="dev.muster.b.StepsIT" time="0"><error>no cluster</error></testcase>
            <testcase name="routes()" classname="dev.muster.a.SumTest" time="0">
            <skipped>org.opentest4j.TestAbortedException: Assumption failed: needs IPv6
              at org.junit.Assumptions.assumeTrue(Assumptions.java:1)</skipped></testcase>
            </testsuite>
            """);

        ReportMain.main(folder.toString(), "test.sh --test ");

        assertThat(folder.resolve("passed")).hasContent("a.SumTest#adds");
        assertThat(folder.resolve("failed")).hasContent("a.SumTest#divides[2]\nb.StepsIT#first\nb.StepsIT#second");
        assertThat(folder.resolve("skipped")).hasContent("a.SumTest#routes: needs IPv6");
        assertThat(folder.resolve("classes")).hasContent("1201 a.SumTest\n   0 b.StepsIT");
        assertThat(folder.resolve("failures")).hasContent("""

            FAILED: a.SumTest#divides[2]
                AssertionError: expected: 1
                 but was: <2>
                  at dev.muster.a.SumTest.divides(SumTest.java:7)
              repeat: test.sh --test a.SumTest#divides

            FAILED: b.StepsIT#first
                no cluster
              repeat: test.sh --test b.StepsIT
            """);
    }
}
