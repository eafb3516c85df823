package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Interpolation, and the environments of services. */
class EnvironmentTest {

    @ParameterizedTest
    @CsvSource(quoteCharacter = '\0', delimiterString = "=>", textBlock = """
        $SET              => set
        ${SET}            => set
        a${SET}b$SET      => asetbset
        $$SET             => $SET
        ${UNSET}x         => x
        ${UNSET:-d}       => d
        ${UNSET-d}        => d
        ${EMPTY:-d}       => d
        ${EMPTY-d}x       => x
        ${SET:-d}         => set
        ${SET?no}         => set
        ${UNSET:-${SET}}  => set
        ${UNSET:-${EMPTY:-${SET}}-d} => set-d
        ${UNSET:-{"a": 1}} => {"a": 1}
        ${UNSET:-{}       => {
        ${SET:+other}     => other
        ${SET:+${SET}s}   => sets
        ${EMPTY:+other}x  => x
        ${EMPTY+other}    => other
        ${UNSET+other}x   => x
        $SET-x            => set-x
        $UNSET:-d} e      => d} e
        ${SET:?m}         => set
        ^a$               => ^a$
        ($|/) $? $1 $SET  => ($|/) $? $1 set
        """)
    void replacesVariables(String template, String expected) {
        var web = Stacks.service("labels: {l: '" + template + "'}")
                .with("SET", "set")
                .with("EMPTY", "")
                .web();
        assertThat(web.getTask().getContainer().getLabelsOrThrow("l")).isEqualTo(expected);
    }

    @Test
    void castsWhatTheSchemaWantsAsNumbers() {
        var stack = Stacks.service(
                        "tty: \"${T}\", deploy: {replicas: \"${N:-4}\", update_config: {max_failure_ratio: \"${R}\"}}")
                .with("T", "on")
                .with("R", "0.25");
        assertThat(stack.web().getTask().getContainer().getTty()).isTrue();
        assertThat(stack.web().getReplicated().getReplicas()).isEqualTo(4);
        assertThat(stack.web().getUpdate().getMaxFailureRatio()).isEqualTo(0.25f);
    }

    @Test
    void leavesKeysVersionAndExtensionsAlone() {
        assertThat(Stacks.of("x-a: $X\nservices: {a: {image: i, labels: {$X: $X}}}")
                        .with("X", "1")
                        .config())
                .isEqualTo("""
                    version: "3.13"
                    services:
                      a:
                        image: i
                        labels:
                          $X: "1"
                    x-a: $X
                    """);
    }

    @Test
    void envFilesComeBeforeTheEnvironmentAndTheCallersValuesFillGaps() {
        var stack = Stacks.service("env_file: [one.env, ./two.env], environment: {B: own, BARE: , EMPTY: \"\", NONE: }")
                .file("/stack/one.env", "\uFEFFA=1\r\nB=1\nC=one # kept\n# comment\n\n  D=\"q\"\nFROM\nGONE\nFILLED=\n")
                .file("/stack/two.env", "C=two\n")
                .with("FROM", "caller")
                .with("FILLED", "caller")
                .with("BARE", "caller")
                .with("EMPTY", "caller");
        assertThat(stack.web().getTask().getContainer().getEnvList())
                .containsExactly(
                        "A=1",
                        "B=own",
                        "BARE=caller",
                        "C=two",
                        "D=\"q\"",
                        "EMPTY=caller",
                        "FILLED=caller",
                        "FROM=caller",
                        "NONE");
    }

    @Test
    void namesTheLineOfABrokenEnvFile() {
        var stack = Stacks.service("env_file: a.env").file("/stack/a.env", "A=1\nB C=2\n=x\n");
        assertThat(stack.problems()).isEqualTo("""
            /stack/a.env:2:1: the variable's name contains whitespaces (expected NAME=VALUE)
            /stack/a.env:3:1: no variable name on this line\
            """);
    }

    private static final String ENV_FILE = """
        PW=abc
        TZ=Europe/Berlin # my zone
        URL=db://u:${PW}@db
        END=x\s
        COLOR=#fff
        """;

    private static List<String> environment(Stacks stack) {
        return stack.web().getTask().getContainer().getEnvList();
    }

    @Test
    void theLongFormReadsAnEnvFileAsComposeDoes() {
        var stack = Stacks.service("env_file: [{path: a.env}]")
                .file("/stack/a.env", ENV_FILE + "export A=1\nB = 2\nKEY=\"one\r\ntwo\"\nQ='it\\'s'\nEMPTY=\nGAP=a$b\n")
                .with("EMPTY", "caller");
        assertThat(environment(stack))
                .containsExactly(
                        "A=1",
                        "B=2",
                        "COLOR=#fff",
                        "EMPTY=",
                        "END=x",
                        "GAP=a",
                        "KEY=one\ntwo",
                        "PW=abc",
                        "Q=it's",
                        "TZ=Europe/Berlin",
                        "URL=db://u:abc@db");
        assertThat(stack.parsed().warnings())
                .containsExactly(
                        "/stack/a.env:12:1: GAP's value has a variable that is not set: an empty string is used"
                                + " (to keep a $, put single quotes around the value)");
    }

    @Test
    void theShortFormWarnsWhereComposeReadsAnotherValue() {
        var stack = Stacks.service("env_file: a.env").file("/stack/a.env", ENV_FILE);
        var raw = Stacks.service("env_file: [{path: a.env, format: raw}]").file("/stack/a.env", ENV_FILE);
        assertThat(environment(stack))
                .containsExactly("COLOR=#fff", "END=x ", "PW=abc", "TZ=Europe/Berlin # my zone", "URL=db://u:${PW}@db")
                .isEqualTo(environment(raw));
        assertThat(stack.parsed().warnings())
                .map(warning -> warning.substring(0, warning.indexOf(", unlike in Compose (use env_file")))
                .containsExactly(
                        "/stack/a.env:2:1: TZ's value is everything after =, including the comment",
                        "/stack/a.env:3:1: URL's value is everything after =, including each $ as text",
                        "/stack/a.env:4:1: END's value is everything after =, including its spaces");
        assertThat(raw.parsed().warnings()).isEmpty();
    }

    @Test
    void aFileThatOnlyComposeCanReadHasItsReading() {
        var stack = Stacks.service("env_file: a.env").file("/stack/a.env", "A='1'\nexport B=2\n");
        assertThat(environment(stack)).containsExactly("A=1", "B=2");
        assertThat(stack.parsed().warnings())
                .singleElement()
                .asString()
                .startsWith("/stack/a.env:2:1: only Compose accepts");
        assertThat(stack.strict().problems()).contains("variable 'export B' contains whitespaces (write B=VALUE)");
    }

    @Test
    void variablesAndLabelsKeepTheirDigits() {
        var stack = Stacks.service("environment: {VER: 1.10, PIN: 0123, TEL: +4912345, N: 7}, labels: {v: 1.0}");
        assertThat(environment(stack)).containsExactly("N=7", "PIN=0123", "TEL=+4912345", "VER=1.10");
        assertThat(stack.web().getTask().getContainer().getLabelsMap()).containsEntry("v", "1.0");
        assertThat(environment(stack.strict())).containsExactly("N=7", "PIN=83", "TEL=4912345", "VER=1.1");
        assertThat(stack.parsed().warnings())
                .hasSize(4)
                .allMatch(warning -> warning.endsWith("(put quotes around it)"));
    }
}
