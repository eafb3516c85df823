package dev.muster.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.cluster.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file of small cases for one engine. A case is a line {@code ## NAME}, then a Dockerfile or a script whose lines begin
 * with {@code $}, then Docker's result in lines that begin with {@code =}. That is the script's output, or the image's
 * configuration and the files in which it differs from the image {@code base}. If Muster's result is another, a line
 * with {@code !} says why, and lines with {@code >} follow. A reason that begins with "older" is about the version of a
 * program, so Docker's result passes too.
 */
record EngineCases(Path file, List<Case> cases) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NAME = "## ";
    private static final String RESULT = "= ";
    private static final String SCRIPT = "$ ";

    private static final String REASON = "! ";
    private static final String OWN = "> ";

    /** @param difference the reason and Muster's result, as they are written */
    record Case(String name, List<String> input, List<String> result, List<String> difference) {
        /** The results that Muster may have. */
        List<List<String>> expected() {
            if (difference.isEmpty()) {
                return List.of(result);
            }
            var own = after(OWN, difference);
            return difference.getFirst().startsWith(REASON + "older ") ? List.of(own, result) : List.of(own);
        }
    }

    private static List<String> after(String mark, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(mark))
                .map(line -> line.substring(mark.length()))
                .toList();
    }

    static EngineCases read(Path file) throws IOException {
        var cases = new ArrayList<Case>();
        for (var block : Files.readString(file).split("\n\n(?=" + NAME + ")", -1)) {
            var lines = block.lines().toList();
            cases.add(new Case(
                    lines.getFirst().substring(NAME.length()),
                    lines.stream()
                            .skip(1)
                            .takeWhile(line -> !line.startsWith(RESULT) && !line.startsWith(REASON))
                            .toList(),
                    after(RESULT, lines),
                    lines.stream().dropWhile(line -> !line.startsWith(REASON)).toList()));
        }
        return new EngineCases(file, cases);
    }

    void record(Engine engine) throws IOException {
        var blocks = new ArrayList<String>();
        for (var each : cases) {
            var lines = new ArrayList<>(List.of(NAME + each.name()));
            lines.addAll(each.input());
            engine.result(each).forEach(line -> lines.add(RESULT + line));
            lines.addAll(each.difference());
            blocks.add(String.join("\n", lines) + "\n");
        }
        Files.writeString(file, String.join("\n", blocks));
    }

    /** Docker or Muster, with the image {@code base} and a build context. One thread. */
    static final class Engine {
        private final Function<String, Run> shell;
        private final String prefix;
        private final List<String> baseFiles;

        /**
         * @param shell runs a script in which {@code docker} reaches the engine
         * @param scripts the folder with {@code prepare.sh} and {@code build.sh}
         * @param work an empty folder
         * @param image has busybox
         */
        Engine(Function<String, Run> shell, Path scripts, Path work, String image) {
            this.shell = shell;
            this.prefix = "cd %s || exit; scripts=%s\n".formatted(work, scripts);
            shell.apply(prefix + "sh $scripts/prepare.sh " + image).ok();
            this.baseFiles = build(List.of("FROM base")).lines();
        }

        private Run build(List<String> dockerfile) {
            return shell.apply(prefix + "sh $scripts/build.sh <<'END'\n" + String.join("\n", dockerfile) + "\nEND");
        }

        List<String> result(Case each) throws IOException {
            if (each.input().getFirst().startsWith(SCRIPT)) {
                var script = each.input().stream().map(line -> line.substring(SCRIPT.length()));
                return shell.apply(script.collect(Collectors.joining("\n", prefix, "\ntrue")))
                        .lines();
            }
            var lines = build(each.input()).lines();
            if (!lines.getFirst().startsWith("{")) {
                return lines;
            }
            var result = new TreeSet<String>();
            var base = JSON.readTree(baseFiles.getFirst());
            var config = JSON.readTree(lines.getFirst());
            for (var field : Stream.of(base, config)
                    .flatMap(JsonNode::propertyStream)
                    .map(Map.Entry::getKey)
                    .toList()) {
                var value = shown(config.path(field));
                if (!value.equals(shown(base.path(field)))) {
                    result.add(field + " " + value);
                }
            }
            var files = lines.subList(1, lines.size());
            files.stream().filter(line -> !baseFiles.contains(line)).forEach(result::add);
            var paths = files.stream().map(Engine::path).collect(Collectors.toSet());
            baseFiles.stream()
                    .skip(1)
                    .map(Engine::path)
                    .filter(path -> !paths.contains(path))
                    .forEach(path -> result.add(path + " removed"));
            return List.copyOf(result);
        }

        private static String path(String line) {
            return line.split(" ", 2)[0];
        }

        /** Engines differ in the order of keys, and in how they write a field that is not set. */
        private static String shown(JsonNode value) {
            if (value instanceof ObjectNode object && !object.isEmpty()) {
                return object.propertyStream()
                        .map(field -> field.getKey() + (field.getValue().isObject() ? "" : "=" + field.getValue()))
                        .sorted()
                        .collect(Collectors.joining(" "));
            }
            return List.of("", "\"\"", "null", "false", "[]", "{}").contains(value.toString())
                    ? "none"
                    : value.toString();
        }
    }
}
