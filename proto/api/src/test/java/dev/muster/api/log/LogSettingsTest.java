package dev.muster.api.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Driver;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogSettingsTest {
    private static final KeySelection NONE = new KeySelection(List.of(), "");

    private static Driver driver(String name, String... optionsAndValues) {
        var driver = Driver.newBuilder().setName(name);
        for (int i = 0; i < optionsAndValues.length; i += 2) {
            driver.putOptions(optionsAndValues[i], optionsAndValues[i + 1]);
        }
        return driver.build();
    }

    @Test
    void theDefaultIsThreeFilesOfTenMegabytes() {
        assertThat(LogSettings.of(Driver.getDefaultInstance()))
                .isEqualTo(LogSettings.of(driver("json-file")))
                .isEqualTo(new LogSettings.InFiles(
                        new LogSettings.Rotation(10_000_000, 3, false), NONE, NONE, "", Optional.empty()));
    }

    @Test
    void readsWhatNodesCanDo() {
        var options = driver(
                "json-file",
                "max-size",
                "500K",
                "max-file",
                "7",
                "labels",
                "a, b",
                "labels-regex",
                "^com",
                "env-regex",
                "_ID$",
                "env",
                "REGION",
                "tag",
                "{{.Name}}",
                "mode",
                "non-blocking",
                "compress",
                "false");
        assertThat(LogSettings.of(options))
                .isEqualTo(new LogSettings.InFiles(
                        new LogSettings.Rotation(500_000, 7, false),
                        new KeySelection(List.of("a", "b"), "^com"),
                        new KeySelection(List.of("REGION"), "_ID$"),
                        "{{.Name}}",
                        Optional.empty()));
        assertThat(LogSettings.of(driver("none", "max-size", "x"))).isEqualTo(new LogSettings.Discarded());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        max-size | many | log option max-size 'many' must be a size such as 500k, 10m or 1.5g
        labels-regex | (a | log option labels-regex '(a' must be a regular expression
        max-file | 0    | log option max-file '0' must be a number from 1 to 1000
        max-file | 1001 | log option max-file '1001' must be a number from 1 to 1000
        mode     | x    | log option mode 'x' must be blocking or non-blocking
        compress | yes  | log option compress 'yes' must be true or false
        """)
    void refusesWhatMakesNoSense(String option, String value, String problem) {
        assertThat(LogSettings.of(driver("", option, value))).isEqualTo(new LogSettings.Invalid(problem));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        syslog | tag | x | unixgram:///dev/log
        syslog | syslog-address | udp://logs.example.com | udp://logs.example.com:514
        syslog | syslog-address | tcp+tls://[::1]:6514 | tls://[::1]:6514
        fluentd | fluentd-async | True | tcp://127.0.0.1:24224
        fluentd | fluentd-address | localhost:24225 | tcp://localhost:24225
        fluentd | fluentd-address | unix:///run/f.sock | unix:///run/f.sock
        gelf | gelf-address | udp://:12201 | udp://127.0.0.1:12201
        """)
    void serversAreWhereDockerLooksForThem(String name, String option, String value, String address) {
        var kept = (LogSettings.InFiles) LogSettings.of(driver(name, option, value));
        assertThat(kept.target().orElseThrow().address()).hasToString(address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        awslogs | tag | x | "awslogs" is not supported
        json-file | max-fiel | 1 | unknown log opt 'max-fiel' for json-file log driver: valid options are compress, env,
        syslog | max-size | 1m | cache-max-size
        syslog | syslog-address | logs:514 | an address such as
        syslog | syslog-facility | 24 | from 0 to 23
        syslog | syslog-tls-ca-cert | /ca.pem | must be tcp+tls://
        gelf | tag | x | gelf-address
        gelf | gelf-address | udp://host:65536 | an address such as
        fluentd | fluentd-retry-wait | 5 | a duration below
        """)
    void eachDriverRefusesWithAReason(String name, String option, String value, String reason) {
        assertThat(((LogSettings.Invalid) LogSettings.of(driver(name, option, value))).problem())
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "1.5g, 1500000000",
        "10m, 10000000",
        "20 MB, 20000000",
        "1GiB, 1000000000",
        ".5k, 500",
        "300, 300",
        "7b, 7",
        "1t, 1000000000000"
    })
    void countsSizesAsDockerDoes(String size, long bytes) {
        assertThat(LogSettings.of(driver("json-file", "max-size", size)))
                .isEqualTo(new LogSettings.InFiles(
                        new LogSettings.Rotation(bytes, 3, false), NONE, NONE, "", Optional.empty()));
    }

    @Test
    void keysAreChosenByNameOrByAPartOfIt() {
        var selection = new KeySelection(List.of("tier"), "^com\\.example\\.|_id");

        assertThat(List.of("tier", "com.example.a", "my_id_2")).allMatch(selection::includes);
        assertThat(List.of("tiers", "a.com.example.b", "")).noneMatch(selection::includes);
        assertThat(NONE.includes("tier")).isFalse();
    }

    @Test
    void anExpressionThatNeverEndsIsGivenUp() {
        var endless = new KeySelection(List.of(), "a*a*a*a*a*a*a*a*a*c");

        assertThatThrownBy(() -> endless.includes("a".repeat(60) + "b"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("make it simpler");
    }
}
