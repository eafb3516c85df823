package dev.muster.manager.dashboard.form;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.ServiceSpec;
import dev.muster.manager.text.difference.Differences;
import java.util.List;
import org.junit.jupiter.api.Test;

class DifferenceWordsTest {
    private static List<String> lines(String before, String after) throws TextFormat.ParseException {
        return new Differences(id -> id, true)
                        .between(
                                TextFormat.parse(before, ServiceSpec.class), TextFormat.parse(after, ServiceSpec.class))
                        .stream()
                        .flatMap(change ->
                                DifferenceWords.of(change.getField(), change.getBefore(), change.getAfter()).stream())
                        .map(line -> line.label() + " | " + line.before() + " | " + line.after())
                        .toList();
    }

    private static String label(String key, String value) {
        return "labels { key: '%s' value: '%s' }".formatted(key, value);
    }

    private static String canary(String value) {
        return "annotations { " + label("muster.canary", value) + " }";
    }

    private static String mount(String more, String labels) {
        return "task { container { mounts { type: VOLUME source: 'data' target: '/d' %s volume { %s %s } } } }"
                .formatted(more, label("com.docker.stack.namespace", "shop"), labels);
    }

    @Test
    void fieldsHaveTheLabelsAndChoicesOfTheForms() throws TextFormat.ParseException {
        assertThat(lines("", """
                        annotations { labels { key: 'muster.route.admin' value: 'a.test' } }
                        update { parallelism: 1 order: START_FIRST }
                        task {
                          resources { limits { nano_cpus: 500000000 } }
                          container { env: 'image=a' healthcheck { retries: 2 } stop_signal: 'HUP' }
                        }"""))
                .containsExactly(
                        "Route admin |  | a.test",
                        "CPU limit |  | 0.5",
                        "Update: Order | Stop first | Start first",
                        "Variable image |  | a",
                        "Health check: Retries |  | 2",
                        "stop_signal |  | HUP");
    }

    @Test
    void aRemovedValueIsFollowedByWhatAppliesWithoutIt() throws TextFormat.ParseException {
        assertThat(lines("task { restart { delay { seconds: 9 } } }", "")).containsExactly("Restart delay | 9s | 5s");
        assertThat(lines(canary("traffic=0%"), canary("tasks=1"))).containsExactly("Share of traffic | 0% | not set");
    }

    @Test
    void aLabelHasALineForEachOptionThatDiffers() throws TextFormat.ParseException {
        assertThat(lines(canary("tasks=2,traffic=5%"), canary("tasks=2,traffic=50%")))
                .containsExactly("Share of traffic | 5% | 50%");
        assertThat(lines("", canary("tasks=all,traffic=0%"))).containsExactly("Strategy |  | Blue-green");
        assertThat(lines(canary("tasks=2"), "")).containsExactly("Strategy | Canary | Rolling");
    }

    @Test
    void anInvalidLabelKeepsItsText() throws TextFormat.ParseException {
        assertThat(lines(canary("tasks=1"), canary("tasks=2,future=1")))
                .containsExactly("Service label muster.canary | tasks=1 | tasks=2,future=1");
        assertThat(lines(mount("", ""), mount("", label("muster.standby", "soon"))))
                .containsExactly("Mount /d | volume data | volume data, volume.labels.muster.standby=soon");
    }

    @Test
    void theSettingsOfAVolumeStandApartFromItsMount() throws TextFormat.ParseException {
        String backups = label("muster.backup", "30 3 * * *") + label("muster.backup.keep", "daily=7, last=2");

        assertThat(lines(mount("", backups), mount("read_only: true", "")))
                .containsExactly(
                        "Mount /d | volume data | volume data, read-only",
                        "data: Backup schedule | Every day at 03:30 | none",
                        "data: Backups to keep | 7 daily, 2 last | 24 hourly, 7 daily, 4 weekly, 6 monthly");
    }

    @Test
    void commandsAreWrittenAsInTheForms() throws TextFormat.ParseException {
        assertThat(lines("task { container { args: ['sleep', '1'] } }", """
                task { container { args: ['sh', '-c', 'echo a'] healthcheck { test: ['CMD-SHELL', 'curl -f x'] } } }"""))
                .containsExactly("Command | sleep 1 | sh -c 'echo a'", "Health command |  | curl -f x");
        assertThat(lines("", "task { container { args: ['echo', 'a, b'] } }"))
                .containsExactly("Command |  | [echo, \"a, b\"]");
    }

    @Test
    void aListOfKeysIsSaidInWords() {
        assertThat(DifferenceWords.names("environment.DB, volumes./var/$x, deploy.resources.limits.cpus and 2 more"))
                .isEqualTo("variable DB, mount /var/$x, CPU limit and 2 more");
        assertThat(DifferenceWords.names("image and deploy.update_config.order"))
                .isEqualTo("image and update order");
    }
}
