package dev.muster.manager.dashboard.form;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.FieldChange;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.CanarySpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.text.difference.Differences;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.grammar.ServiceMode;
import dev.muster.stack.load.StackLoader;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a form leaves as it is, and what its lines for a stack file give. */
class ServiceFormTest {
    private static final int SEEDS = 200;
    private static final String ODD = "it's \"$HOME\" ${A}: #1";
    private static final List<String> VALUES =
            List.of("1", " 10s ", "TRUE", "yes", "", "5 %", "a=b", "<b>\"&", "x\ny", "off");

    private static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Valid or not, with unknown options, in any order and spelling. */
    private static String text(Random random, Label<?> label) {
        List<String> parts = new ArrayList<>(List.of(label.example().split(",", -1)));
        for (var option : label.type().options()) {
            if (random.nextInt(3) == 0) {
                String name = random.nextBoolean() ? option.name() : " " + LetterCase.upper(option.name()) + " ";
                parts.add(name + "=" + any(random, VALUES));
            }
        }
        if (random.nextBoolean()) {
            parts.add(any(random, List.of("future=1", "", "bare")));
        }
        Collections.shuffle(parts.subList(1, parts.size()), random);
        return random.nextInt(5) == 0 ? any(random, VALUES) : String.join(",", parts);
    }

    private static ServiceSpec spec(Random random) {
        var spec = ServiceSpec.newBuilder();
        any(random, List.of(ServiceMode.values())).put(spec, Optional.empty(), Optional.empty());
        var container = spec.getTaskBuilder().getContainerBuilder().setImage("nginx:1");
        for (int i = random.nextInt(3); i > 0; i--) {
            container
                    .addMountsBuilder()
                    .setType(Mount.Type.VOLUME)
                    .setSource(any(random, List.of("a", "b")))
                    .setTarget("/" + i);
            container.addEnv("V" + i + "=" + any(random, VALUES));
            container
                    .getHooksBuilder()
                    .addPreStartBuilder()
                    .addCommand(any(random, VALUES))
                    .addEnv("A=b");
            spec.getAnnotationsBuilder().putLabels("muster.route.r" + i, text(random, RouteLabels.LABEL));
        }
        for (Label<?> label : Labels.ALL) {
            if (random.nextBoolean()) {
                spec.getAnnotationsBuilder().putLabels(label.key(), text(random, label));
            }
            for (var mount : container.getMountsBuilderList()) {
                if (random.nextBoolean()) {
                    mount.getVolumeBuilder().putLabels(label.key(), text(random, label));
                }
            }
        }
        return spec.build();
    }

    private static Map<String, String> shown(ServiceForm form) {
        Map<String, String> fields = new LinkedHashMap<>();
        form.sections().stream()
                .flatMap(Input.Section::inputs)
                .filter(input -> !input.fixed() && !input.name().contains(".new."))
                .forEach(input -> fields.put(input.name(), input.value()));
        return fields;
    }

    @Test
    void aFormThatIsSentUnchangedChangesNothing() {
        for (int seed = 0; seed < SEEDS; seed++) {
            ServiceSpec spec = spec(new Random(seed));
            var form = new ServiceForm(Optional.of(spec), id -> id);

            var read = form.read(shown(form));

            assertThat(read.spec()).as("seed " + seed).isEqualTo(spec);
            assertThat(read.changes()).as("seed " + seed).isEmpty();
            assertThat(read.mistakes()).as("seed " + seed).isEmpty();
        }
    }

    @Test
    void editingAnOptionKeepsTheOthersAsTheyAreWritten() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var spec = spec(new Random(seed)).toBuilder();
            String before = text(new Random(seed), CanarySpec.LABEL) + ",future=2";
            spec.getAnnotationsBuilder().putLabels("muster.canary", before);
            var form = new ServiceForm(Optional.of(spec.build()), id -> id);
            var sent = shown(form);
            sent.put("muster.canary.keep", "77m");

            var after = form.read(sent).spec();

            spec.getAnnotationsBuilder()
                    .putLabels(
                            "muster.canary",
                            before.matches("(?si).*, ?keep ?=.*")
                                    ? before.replaceFirst("(?i)(, ?keep ?=)[^,]*", "$177m")
                                    : before + ",keep=77m");
            assertThat(after).as("seed " + seed).isEqualTo(spec.build());
        }
    }

    private static Map<String, String> typed(String lines) {
        Map<String, String> fields = new LinkedHashMap<>();
        Stream.of(lines.split("; |\n", -1))
                .map(pair -> pair.split(" ", 2))
                .forEach(pair -> fields.put(pair[0], pair[1].replace("ODD", ODD)));
        return fields;
    }

    private static ServiceSpec deployed(String... files) {
        var sources = IntStream.range(0, files.length)
                .mapToObj(i -> new StackLoader.Source(i + ".yml", files[i]))
                .toList();
        var result = new StackFiles(sources, "/", Map.of(), (path, _) -> {
                    throw new NoSuchFileException(path);
                })
                .specs("shop");
        assertThat(result).as(String.join("---\n", files)).isInstanceOf(StackResult.Parsed.class);
        return ((StackResult.Parsed) result).specs().getServices(0);
    }

    private static List<String> differences(ServiceSpec one, ServiceSpec other) {
        return new Differences(id -> id, true)
                .between(one, other).stream().map(FieldChange::getField).toList();
    }

    private static String lines(ServiceForm.Result read) {
        assertThat(read.mistakes()).isEmpty();
        return StackLines.of(read.before(), read.spec(), id -> id);
    }

    @Test
    void theLinesOfAChangeGiveItInTheStackFile() {
        String file = """
                services:
                  web:
                    image: nginx:1
                    environment: {KEPT: swordfish}
                    ports: ["80:80"]
                    volumes: ["data:/data"]
                    deploy: {labels: {team: a}}
                volumes: {data: {}}
                """;
        String volume = "volume." + Integer.toHexString("shop_data".hashCode());
        var read = new ServiceForm(Optional.of(deployed(file)), id -> id).read(typed("""
                image nginx:2; args echo '$A "b"'; env.new1.name NEW; env.new1.value ODD
                label.new1.name note; label.new1.value ODD; muster.backup.before ODD; muster.follow 5m
                route.new1.host shop.example.com; route.new1.port 8080; route.new1.sticky true
                pre_start.new1.command migrate '$DB'; pre_start.new1.timeout 30m; pre_stop.new1.command sleep 5
                publish.new1.published 81; publish.new1.target 81; secret.new1.source key
                limit-cpu 1; limit-memory 100000001; limit-pids 9; reserve-cpu 0.5; reserve-memory 8M; gpus 2
                health-cmd ODD; health-retries 2; health-start-period 7s; restart-condition none; restart-max-attempts 3
                update-parallelism 0; update-order start-first; update-max-failure-ratio 0.1; update-monitor 9s
                constraint.new1.text node.role==worker; placement-pref.new1.text node.labels.zone
                replicas-max-per-node 2; VOLUME.muster.backup 30 2 * * *; VOLUME.muster.start-empty true
                replicas 3""".replace("VOLUME", volume)));

        String lines = lines(read);

        assertThat(lines).doesNotContain("swordfish", "team");
        assertThat(differences(deployed(file, lines), read.spec())).as(lines).isEmpty();
    }

    @Test
    void theLinesOfANewServiceAreAWholeStackFile() {
        var read = new ServiceForm(Optional.empty(), id -> id).read(typed("""
                name report; image busybox:1; mode replicated-job; muster.schedule @daily
                muster.schedule.options.zone Europe/Berlin; mount.new1.source out; mount.new1.target /out
                volume.muster.backup @weekly"""));

        var deployed = deployed(lines(read));

        assertThat(differences(deployed, read.spec())).containsExactly("networks.shop_default", "volumes./out");
        assertThat(deployed.getTask().getContainer().getMounts(0).getSource()).isEqualTo("out");
        assertThat(deployed.getTask().getContainer().getMounts(0).getVolume().getLabelsMap())
                .containsEntry("muster.backup", "@weekly");
    }
}
