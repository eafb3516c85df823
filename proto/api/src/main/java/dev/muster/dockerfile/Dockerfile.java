package dev.muster.dockerfile;

import dev.muster.api.text.FileText;
import dev.muster.api.text.LetterCase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The images that a Dockerfile names, so that they can be provided before a builder runs. Whether the file is valid is
 * for the builder to say. Immutable.
 */
public final class Dockerfile {
    /** What users read when {@link #mountsFiles} costs them the cache. */
    public static final String NO_CACHE =
            "no cache is used, because buildah would miss changes in the files of RUN --mount=type=bind. COPY them instead";

    /** With this option of buildah, RUN has the capabilities of {@code docker run}. */
    public static final String CAPABILITIES_OPTION = "--cap-add=AUDIT_WRITE,MKNOD,NET_RAW";

    private static final Pattern BACKTICK =
            Pattern.compile("(?i)(?:#\\s*+\\w++\\s*+=.*+\\R){0,2}#\\s*+escape\\s*+=\\s*+`");
    private static final Pattern FROM =
            Pattern.compile("(?i)FROM\\s++(?:--\\S++\\s++)?(\\S++)(?:\\s++AS\\s++(\\S++))?");
    private static final Pattern PLATFORM = Pattern.compile("(?i)FROM\\s++--platform=(\\S++)");
    private static final Pattern FLAGS = Pattern.compile("(?i)(?:COPY|RUN)(?:\\s++--\\S++){1,100}");
    private static final Pattern SOURCE = Pattern.compile("[-=,]from=([^\\s,]++)");
    private static final Pattern BIND = Pattern.compile("--mount=(?!\\S{0,1024}type=(?:cache|secret|ssh|tmpfs))");
    private static final Pattern ARGUMENT = Pattern.compile("\\s(\\w++)(?:=(\"[^\"]*+\"|'[^']*+'|\\S*+))?");
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w++)|\\{(\\w++)(?::?([-+])([^${}]*+))?})");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("\\s<<-?[\"']?([A-Za-z_]\\w*+)");
    private static final int MAX_NESTING = 4;

    /** Longer than any name of an image. */
    private static final int MAX_VALUE_LENGTH = 1024;

    /** The instructions, each joined into one line, and the lines between them. */
    private final List<String> lines = new ArrayList<>();

    /** Where each of these begins in the file; 0 in a here-document. */
    private final List<Integer> numbers = new ArrayList<>();

    private final List<List<Use>> stages = new ArrayList<>();
    private final Map<String, Integer> stageNumbers = new HashMap<>();
    private final List<Use> needed = new ArrayList<>();

    /**
     * A place that names an image or a stage.
     *
     * @param stage the number of that stage; -1 for an image
     */
    record Use(String name, String platform, int stage, int line, int start, int end) {}

    /**
     * @param number where it begins in the file; 0 in a here-document
     * @param from the base of the stage that it begins
     */
    record Line(String text, int number, Optional<Use> from) {}

    /** @param target the stage to build; empty: the last one */
    public Dockerfile(String text, Map<String, String> arguments, String target) {
        read(text, arguments);
        var wanted = new HashSet<Integer>();
        wanted.add(target.isEmpty() ? stages.size() - 1 : stageNumbers.getOrDefault(LetterCase.lower(target), -1));
        for (int stage = stages.size() - 1; stage >= 0; stage--) {
            for (var use : wanted.contains(stage) ? stages.get(stage).reversed() : List.<Use>of()) {
                wanted.add(use.stage());
                if (use.stage() < 0 && !use.name().equals("scratch")) {
                    needed.add(use);
                }
            }
        }
    }

    /**
     * The text of a Dockerfile or a .dockerignore. Builders read the file themselves, and know only UTF-8.
     *
     * @throws IllegalArgumentException if it is in another encoding
     */
    public static String decode(String name, byte[] bytes) {
        if (FileText.isWide(bytes)) {
            throw new IllegalArgumentException(
                    name + " is UTF-16 or UTF-32, which builders cannot read: save it as UTF-8");
        }
        try {
            return FileText.decode(bytes);
        } catch (FileText.NotText failure) {
            throw new IllegalArgumentException(name + ": " + failure.getMessage(), failure);
        }
    }

    /** The images that the target needs, in the order of the file. */
    public List<String> images() {
        return needed.reversed().stream().map(Use::name).distinct().toList();
    }

    /** The platforms for which FROM asks for one of the {@link #images}. */
    public List<String> platforms(String image) {
        return needed.stream()
                .filter(use -> use.name().equals(image) && !use.platform().isEmpty())
                .map(Use::platform)
                .toList();
    }

    /** Whether a step has a bind mount, whose files are not in the key of buildah's cache. */
    public boolean mountsFiles() {
        return lines.stream()
                .map(FLAGS::matcher)
                .anyMatch(flags ->
                        flags.lookingAt() && BIND.matcher(flags.group()).find());
    }

    /** The lines, with other names for these {@link #images}. */
    List<Line> lines(Map<String, String> replacements) {
        var changed = lines.stream().map(StringBuilder::new).toList();
        needed.forEach(use -> changed.get(use.line())
                .replace(use.start(), use.end(), replacements.getOrDefault(use.name(), use.name())));
        var bases = stages.stream().map(List::getFirst).collect(Collectors.toMap(Use::line, use -> use));
        return IntStream.range(0, lines.size())
                .mapToObj(i -> new Line(changed.get(i).toString(), numbers.get(i), Optional.ofNullable(bases.get(i))))
                .toList();
    }

    private void read(String text, Map<String, String> arguments) {
        var escape = BACKTICK.matcher(text).lookingAt() ? "`" : "\\";
        var variables = new HashMap<>(arguments);
        var rest = new ArrayDeque<>(text.lines().toList());
        var allLines = text.lines().map(String::strip).collect(Collectors.toSet());
        int count = rest.size();
        while (!rest.isEmpty()) {
            numbers.add(count - rest.size() + 1);
            var line = instruction(rest, escape);
            if (stages.isEmpty() && line.regionMatches(true, 0, "ARG", 0, 3)) {
                for (var argument = ARGUMENT.matcher(line); argument.find(); ) {
                    if (argument.group(2) != null && !arguments.containsKey(argument.group(1))) {
                        variables.put(argument.group(1), expand(argument.group(2), variables));
                    }
                }
            }
            findUses(line, variables);
            lines.add(line);
            for (var document = HERE_DOCUMENT.matcher(line); !line.startsWith("#") && document.find(); ) {
                for (boolean open = allLines.contains(document.group(1)); open && !rest.isEmpty(); ) {
                    lines.add(rest.remove());
                    numbers.add(0);
                    open = !lines.getLast().strip().equals(document.group(1));
                }
            }
        }
    }

    private static String instruction(Deque<String> rest, String escape) {
        var whole = new StringBuilder();
        var part = rest.remove().strip();
        while (!part.startsWith("#") && part.endsWith(escape)) {
            whole.append(part, 0, part.length() - 1);
            while (!rest.isEmpty()
                    && (rest.element().isBlank() || rest.element().strip().startsWith("#"))) {
                rest.remove();
            }
            part = rest.isEmpty() ? "" : rest.remove().stripTrailing();
        }
        return whole.append(part).toString();
    }

    private void findUses(String line, Map<String, String> variables) {
        var from = FROM.matcher(line);
        var flags = FLAGS.matcher(line);
        if (from.lookingAt()) {
            var flag = PLATFORM.matcher(line);
            var platform = flag.lookingAt() ? expand(flag.group(1), variables) : "";
            stages.add(new ArrayList<>(List.of(use(from, platform, variables))));
            stageNumbers.put(String.valueOf(stages.size() - 1), stages.size() - 1);
            if (from.group(2) != null) {
                stageNumbers.put(LetterCase.lower(from.group(2)), stages.size() - 1);
            }
        } else if (!stages.isEmpty() && flags.lookingAt()) {
            for (var source = SOURCE.matcher(flags.group()); source.find(); ) {
                stages.getLast().add(use(source, "", variables));
            }
        }
    }

    private Use use(Matcher found, String platform, Map<String, String> variables) {
        var name = expand(found.group(1), variables);
        return new Use(
                name,
                platform,
                stageNumbers.getOrDefault(LetterCase.lower(name), -1),
                lines.size(),
                found.start(1),
                found.end(1));
    }

    private static String expand(String word, Map<String, String> variables) {
        var text = cut(word.replaceAll("[\"']", ""));
        for (int depth = 0; depth < MAX_NESTING; depth++) {
            text = cut(VARIABLE.matcher(text).replaceAll(found -> {
                var value = cut(variables.getOrDefault(found.group(found.group(1) == null ? 2 : 1), ""));
                boolean other = (value.isEmpty() ? "-" : "+").equals(found.group(3));
                return Matcher.quoteReplacement(other ? found.group(4) : value);
            }));
        }
        return text;
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), MAX_VALUE_LENGTH));
    }
}
