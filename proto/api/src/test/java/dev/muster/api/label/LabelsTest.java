package dev.muster.api.label;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelsTest {
    @Test
    void listsEveryDeclaredLabelOnce() throws IOException, ReflectiveOperationException {
        var declared = new ArrayList<Object>();
        try (var files = Files.list(Path.of("src/main/java/dev/muster/api/label"))) {
            for (var file :
                    files.filter(one -> !one.endsWith("package-info.java")).toList()) {
                for (var field : Class.forName("dev.muster.api.label."
                                + file.getFileName().toString().replace(".java", ""))
                        .getFields()) {
                    if (field.getType() == Label.class && Modifier.isStatic(field.getModifiers())) {
                        declared.add(field.get(null));
                    }
                }
            }
        }

        assertThat(declared).as("add the label to Labels.ALL").containsExactlyInAnyOrderElementsOf(Labels.ALL);
        assertThat(Labels.ALL)
                .extracting(Label::key)
                .doesNotHaveDuplicates()
                .allMatch(key -> key.startsWith(Labels.PREFIX));
    }

    @Test
    void everyExampleAndDefaultIsValid() {
        assertThat(Labels.ALL).allSatisfy(label -> {
            assertThat(label.of(Map.of(label.key(), label.example())))
                    .as(label.key())
                    .isPresent();
            assertThat(label.of(Map.of()).isPresent())
                    .as(label.key())
                    .isEqualTo(!label.defaultValue().isEmpty());
            label.type().options().stream()
                    .filter(option -> !option.defaultValue().isEmpty())
                    .forEach(option -> assertThat(option.type().reader().apply(option.defaultValue()))
                            .as(option.name())
                            .isPresent());
        });
    }

    /** Managers check, and the manual lists, the labels of these places only. */
    @Test
    void labelsBelongToServicesVolumesOrNodes() {
        assertThat(Labels.ALL)
                .extracting(Label::place)
                .containsOnly(LabelPlace.SERVICE, LabelPlace.MOUNT, LabelPlace.NODE);
    }

    @Test
    void labelsWithoutAValueSuitEveryService() {
        assertThat(Labels.problems(ServiceSpec.getDefaultInstance())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
   muster.canary           | trafic=5%        | invalid option "trafic": did you mean "traffic"?
   muster.csi              | name=a,sokcet=/a | invalid option "sokcet": did you mean "socket"?
   muster.backup.keep      | dayly=7          | invalid option "dayly": did you mean "daily"?
   muster.backup.keep      | daily=1,daily=2  | the option daily is given twice
   muster.csi              | controller=true  | name is missing: use up to 63 letters, digits and _ . -
   muster.autoscale        | max              | invalid option "max": use NAME=VALUE with one of min, max, cpu, requests
   muster.autoscale        | min=,max=3       | invalid min "": use a whole number from 1 to 100000
   muster.schedule.options | overlap=queue    | invalid overlap "queue": use skip or replace
   muster.standby          | 2d               | invalid value "2d": use a duration from 10s to 720h (a day is 24h)
            muster.schedule.options | timezone=UTC     | invalid option "timezone": did you mean "zone"?
            muster.ingress          | no               | invalid value "no": use true or false
   """)
    void saysWhatIsWrongWithAValue(String key, String value, String problem) {
        var labels = Map.of(key, value);

        assertThat(Labels.ALL.stream().flatMap(label -> label.problem(labels).stream()))
                .containsExactly("label " + key + ": " + problem);
    }

    @Test
    void aLabelWithoutEffectMayStayButNotSpread() {
        var stored = ServiceSpec.newBuilder();
        stored.getAnnotationsBuilder().putLabels("muster.bakup", "@daily");
        var earlier = List.of(stored.build());
        assertThat(LabelPlace.refusal(stored.build(), earlier)).isEmpty();

        stored.getTaskBuilder().getContainerBuilder().putLabels("muster.bakup", "@daily");
        assertThat(LabelPlace.refusal(stored.build(), earlier))
                .hasValueSatisfying(text -> assertThat(text).contains("on a container"));
    }

    @Test
    void warnsOfAValueThatCountsAsFalse() {
        var mount = Mount.newBuilder().setSource("cache");
        mount.getVolumeBuilder().putLabels("muster.start-empty", "yes");

        assertThat(LabelPlace.MOUNT.warnings(mount.build()))
                .containsExactly("volume cache: the label muster.start-empty counts as false: use true or false");
    }

    @Test
    void explainsThatAnOptionOfARouteIsNotALabel() {
        assertThat(RouteLabels.of(Map.of("muster.route.port", "8080"))
                        .problems()
                        .get("muster.route.port"))
                .endsWith("Options belong in the route's value: HOST,port=VALUE");
    }

    @Test
    void storedValuesKeepTheirMeaning() {
        assertThat(CsiLabel.parse("name=old, name=san")).contains(new CsiLabel("san", Path.of("/csi/csi.sock"), false));
        assertThat(VolumeLabels.KEEP.of(Map.of("muster.backup.keep", "last = 2, daily=7")))
                .contains(Map.of("last", 2, "daily", 7));
        assertThat(VolumeLabels.MAY_START_EMPTY.of(Map.of("muster.start-empty", "yes")))
                .contains(false);
    }
}
