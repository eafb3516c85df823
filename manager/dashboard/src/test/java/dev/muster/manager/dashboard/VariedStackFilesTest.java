package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Forms edit stack files in many styles. Only the intended lines differ, and a deploy of the result changes nothing. */
class VariedStackFilesTest extends StackFileScenario {
    /** @param replaces matches the lines that may go or change */
    private record Edit(String replaces, Map<String, String> typed) {}

    private static final String DEPLOY = "deploy:";

    /** Each has a subject of its own, so they work in any order. */
    private static final List<Edit> EDITS = List.of(
            new Edit("nginx", Map.of("image", "nginx:2")),
            new Edit("replicas", Map.of("replicas", "5")),
            new Edit("COLOUR", Map.of(row("env", "COLOUR") + "value", "a: $b #c\n\"d\"")),
            new Edit("SIZE", Map.of(row("env", "SIZE") + "remove", "1")),
            new Edit("environment: .", Map.of("env.new1.name", "ADDED", "env.new1.value", "yes")),
            new Edit("team|" + DEPLOY, Map.of("route.new1.host", "shop.example.com", "route.new1.port", "81")),
            new Edit("team|labels", Map.of(row("label", "team") + "remove", "1")),
            new Edit("resources|" + DEPLOY, Map.of("limit-memory", "64M", "reserve-cpu", "0.5")),
            new Edit(DEPLOY, Map.of("update-parallelism", "2", "update-delay", "10s")),
            new Edit(DEPLOY, Map.of("restart-delay", "7s")),
            new Edit(DEPLOY, Map.of("constraint.new1.text", "node.labels.zone == a")),
            new Edit(DEPLOY, Map.of("placement-pref.new1.text", "node.labels.zone")),
            new Edit("ports: .", Map.of("publish.new1.published", "22", "publish.new1.target", "22")),
            new Edit("/cache", Map.of(row("mount", "/cache") + "access", "read only")),
            new Edit("/old", Map.of(row("mount", "/old") + "remove", "1")),
            new Edit(
                    "volumes: .",
                    Map.of("mount.new1.type", "volume", "mount.new1.source", "more", "mount.new1.target", "/a")),
            new Edit(
                    "data:|owner",
                    Map.of("volume." + Integer.toHexString("shop_data".hashCode()) + ".muster.backup", "@daily")),
            new Edit("^$", Map.of("secret.new1.source", "shop_token", "secret.new2.source", "key")),
            new Edit("serve", Map.of("args", "run --name 'a b'")),
            new Edit("^$", Map.of("health-cmd", "curl -f localhost", "health-interval", "5s")),
            new Edit("^$", Map.of("pre_stop.new1.command", "sleep 2")));

    static LongStream seeds() {
        long first = 1000 * Long.getLong("muster.seed", 1);
        return LongStream.range(first, first + 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyTheIntendedLinesDiffer(long seed) {
        var random = new Random(seed);
        createSecret("shop_token");
        createSecret("key");
        deploy(stackFile(random));
        var edits = new ArrayList<>(EDITS);
        Collections.shuffle(edits, random);
        for (var edit : edits.subList(0, 6)) {
            String before = file();

            String plan = plan(edit.typed());
            assertThat(plan).as("%s in%n%s", edit, before).contains("changes too");
            save(plan);

            var kept = before.lines().filter(line -> !line.matches(".*(" + edit.replaces() + ").*") || line.isBlank());
            var reason = "%s in%n%s%ngives%n%s".formatted(edit, before, file());
            assertThat(file().lines().toList()).as(reason).containsSubsequence(kept.toList());
            assertThat(file().replace("\r\n", "").contains("\n")).as(reason).isEqualTo(!before.contains("\r"));
            assertThat(preview(file()).changes()).as(reason).isEmpty();
        }
        assertThat(page("stacks/shop")).doesNotContain("Not in the stack file");
    }

    private static String oneOf(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** A tab stands for one level of indentation. */
    private static String stackFile(Random random) {
        var keys = new ArrayList<>(List.of(
                oneOf(random, "image: nginx:1", "image: \"nginx:1\"  # pinned", "image:   'nginx:1'"),
                oneOf(random, "command: serve --all", "command: [serve, --all]", "command: >-\n\tserve --all"),
                oneOf(
                        random,
                        "environment:\n\tCOLOUR: red # or blue\n\t# A remark.\n\tSIZE: 3\n\tPASSWORD: ${PASSWORD}",
                        "environment:\n\t- PASSWORD\n\t- COLOUR=red\n\t- \"SIZE=3\"",
                        "environment:\n- SIZE=3\n- COLOUR=red\n- PASSWORD=$PASSWORD",
                        "environment: [COLOUR=red, PASSWORD, SIZE=3]",
                        "environment: { SIZE: 3, COLOUR: red, PASSWORD: \"${PASSWORD:?}\" }"),
                oneOf(
                        random,
                        "ports: [\"8080:80\"]",
                        "ports:\n\t- 8080:80",
                        "ports: []",
                        "ports:\n\t- target: 80\n\t  published: 8080"),
                oneOf(
                        random,
                        "volumes:\n\t- /old:/old\n\t- data:/data\n\t- {type: volume, source: cache, target: /cache}",
                        "volumes: ['cache:/cache', 'data:/data', '/old:/old']",
                        "volumes:\n- cache:/cache\n\n- data:/data\n- /old:/old"),
                oneOf(
                        random,
                        "deploy:\n\treplicas: 2\n\tlabels:\n\t\tteam: blue",
                        "deploy:\n\tlabels: [team=blue]\n\treplicas: 2 # two are enough",
                        "deploy: {replicas: 2, labels: {team: blue}}",
                        "deploy:\n\tlabels:\n\t\t- team=blue\n\t\t- other=1\n\tresources: {}")));
        Collections.shuffle(keys, random);
        String web = keys.stream()
                .map(key -> oneOf(random, "", "", "\n", "# Größe 🚢\n") + key)
                .flatMap(String::lines)
                .map(line -> line.isEmpty() ? "" : "\t\t" + line)
                .collect(Collectors.joining("\n"));
        var sections = new ArrayList<>(List.of(
                "services:\n\tweb:\n" + web + oneOf(random, "", "\n\n\t# Another.\n\tapi: {image: api, logging: {}}"),
                oneOf(
                        random,
                        "volumes:\n\tdata:\n\tcache:",
                        "volumes:\n\tcache: {}\n\tdata: {}  # kept",
                        "volumes: {data: {}, cache: {}}",
                        "volumes:\n\tdata:\n\t\tdriver: local\n\t\tlabels: [owner=ann]\n\tcache: ~")));
        Collections.shuffle(sections, random);
        return (oneOf(random, "", "---\n", "version: '3.8'\n")
                        + String.join("\n", sections)
                        + oneOf(random, "", "\n", "\n# End.\n"))
                .replace("\t", oneOf(random, "  ", "    "))
                .replace("\n", oneOf(random, "\n", "\n", "\r\n"));
    }
}
