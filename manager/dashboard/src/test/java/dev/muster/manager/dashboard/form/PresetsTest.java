package dev.muster.manager.dashboard.form;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceSpec;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choices, units and words that spare users the syntax of labels. */
class PresetsTest {
    private static ServiceSpec.Builder web() {
        var spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName("web");
        spec.getReplicatedBuilder().setReplicas(2);
        spec.getTaskBuilder().getContainerBuilder().setImage("nginx:1");
        return spec;
    }

    private static ServiceForm.Result read(ServiceSpec.Builder spec, Map<String, String> sent) {
        var read = new ServiceForm(Optional.of(spec.build()), id -> id).read(sent);
        assertThat(read.mistakes()).isEmpty();
        return read;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                              | blue-green | ''   | tasks=all,traffic=0%
        tasks=2,traffic=5%,promote=1h   | blue-green | ''   | tasks=all,traffic=0%,promote=1h
        tasks=all,traffic=0             | blue-green | ''   | tasks=all,traffic=0
        tasks=all,traffic=0%            | on         | ''   | tasks=1
        tasks=all,traffic=0%,promote=1h | on         | 0    | promote=1h,traffic=0%
        tasks=all,traffic=0%            | off        | ''   | ''
        ''                              | on         | 50   | tasks=1,traffic=50%
        ''                              | on         | 50%  | tasks=1,traffic=50%
        """)
    void aStrategyChangesOnlyItsOptions(String stored, String strategy, String traffic, String expected) {
        var spec = web();
        if (!stored.isEmpty()) {
            spec.getAnnotationsBuilder().putLabels("muster.canary", stored);
        }
        var sent = traffic.isEmpty()
                ? Map.of("muster.canary", strategy)
                : Map.of("muster.canary", strategy, "muster.canary.traffic", traffic);

        assertThat(read(spec, sent).spec().getAnnotations().getLabelsOrDefault("muster.canary", ""))
                .isEqualTo(expected);
    }

    @Test
    void aPlainNumberHasTheUnitOfItsFieldAlsoInTheCommand() {
        var read = read(web(), Map.of("restart-delay", "7", "update-delay", "2m", "limit-cpu", "2"));

        assertThat(read.command()).contains("--restart-delay 7s", "--update-delay 2m", "--limit-cpu 2 ");
        assertThat(read.spec().getTask().getRestart().getDelay().getSeconds()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        last=3            | daily=30                             | daily=30
        last=3            | hourly=24,daily=7,weekly=4,monthly=6 | ''
        daily=7           | custom                               | daily=7
        'Daily = 7'       | daily=7                              | 'Daily = 7'
        """)
    void aRetentionReplacesAllCounts(String stored, String chosen, String expected) {
        var spec = web();
        Specs.addVolume(spec, "data", "/data").getVolumeBuilder().putLabels("muster.backup.keep", stored);

        var read = new VolumeForm(List.of(new VolumeForm.Use(spec.build(), "data")))
                .read(Map.of("muster.backup.keep", chosen))
                .getFirst();

        assertThat(read.mistakes()).isEmpty();
        assertThat(new VolumeForm.Use(read.spec(), "data").labels().getOrDefault("muster.backup.keep", ""))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        30 3 * * *   | Every day at 03:30
        @hourly      | Every hour
        5 * * * *    | Every hour at minute 5
        0 22 * * 1   | Every Monday at 22:00
        @monthly     | Every month on day 1 at 00:00
        0 0 31 * *   | 0 0 31 * *
        0 0 1 * 1    | 0 0 1 * 1
        */5 * * * *  | */5 * * * *
        """)
    void onlyASimpleScheduleIsSaidInWords(String schedule, String words) {
        assertThat(ScheduleWords.of(schedule)).isEqualTo(words);
    }
}
