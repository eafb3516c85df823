package dev.muster.dockerfile;

import dev.muster.api.text.LetterCase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Dockerfile, rewritten so that buildah makes the image that BuildKit makes of the original. The comparison with Docker
 * in the integration tests has a case for each rule. Immutable.
 */
public final class BuildahText {
    /** The name of an additional context without files, which the builder must get if {@link #needsEmptyContext}. */
    public static final String EMPTY_CONTEXT = "muster-empty";

    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"\\s*+";
    private static final Pattern LIST = Pattern.compile("\\[\\s*+(?:" + STRING + "(?:,\\s*+" + STRING + ")*+)?]");
    private static final Pattern LINK =
            Pattern.compile("^(\\w++(?:\\s++--\\S++){0,100}?)\\s++--link(?:=\\w++)?(?=\\s)");
    private static final Pattern USED = Pattern.compile("\\$\\{?(\\w++)");
    private static final Pattern SET = Pattern.compile("^\\w++|(?<=\\s)\\w++(?==)");
    private static final Pattern ROOT = Pattern.compile("(?:|0|root)(?::0|:root)?");

    private final List<String> lines = new ArrayList<>();
    private final List<Stage> stages = new ArrayList<>();
    private final List<Integer> runsWithVolumes = new ArrayList<>();

    /** The VOLUME instructions of the current stage that are still to be written. */
    private final List<String> postponed = new ArrayList<>();

    private boolean needsEmptyContext;

    /**
     * What a stage inherits from its image.
     *
     * @param shell as a JSON list; empty: the default
     */
    public record Base(String shell, String user, boolean hasVolumes) {
        static final Base UNKNOWN = new Base("", "", false);
    }

    /** A stage up to the current line. */
    private static final class Stage {
        private String shell;
        private String user;
        private boolean hasVolumes;
        private boolean hasUsers = true;
        private final Set<String> arguments = new LinkedHashSet<>();

        Stage(Base base) {
            shell = base.shell();
            user = base.user();
            hasVolumes = base.hasVolumes();
        }
    }

    /**
     * @param images other names for the file's {@link Dockerfile#images}
     * @param bases by the names in the file, as far as they are known
     * @param takesContexts whether the builder can read an additional context
     */
    public BuildahText(Dockerfile file, Map<String, String> images, Map<String, Base> bases, boolean takesContexts) {
        for (var line : file.lines(images)) {
            if (line.from().isPresent()) {
                begin(line, line.from().get(), bases);
            } else if (stages.isEmpty()) {
                lines.add(line.text());
            } else {
                add(line, stages.getLast(), takesContexts);
            }
        }
        writeVolumes();
    }

    private void begin(Dockerfile.Line line, Dockerfile.Use from, Map<String, Base> bases) {
        writeVolumes();
        lines.add(line.text());
        if (from.stage() < 0) {
            stages.add(new Stage(bases.getOrDefault(from.name(), Base.UNKNOWN)));
            stages.getLast().hasUsers = !from.name().equals("scratch");
            return;
        }
        var parent = stages.get(from.stage());
        stages.add(new Stage(new Base(parent.shell, parent.user, parent.hasVolumes)));
        stages.getLast().hasUsers = parent.hasUsers;
        // buildah 1.28 forgets the arguments of the parent.
        stages.getLast().arguments.addAll(parent.arguments);
        parent.arguments.forEach(argument -> lines.add("ARG " + argument));
    }

    private void add(Dockerfile.Line line, Stage stage, boolean takesContexts) {
        var words = line.text().split("\\s+", 2);
        var instruction = line.number() == 0 || words.length < 2 ? "" : LetterCase.upper(words[0]);
        var value = words[words.length - 1].strip();
        var text = line.text();
        switch (instruction) {
            case "SHELL" -> stage.shell = LIST.matcher(value).matches() ? value : "";
            case "USER" -> stage.user = value.replaceAll("[\"']", "");
            case "ARG", "ENV" -> define(instruction, value, stage);
            case "COPY", "ADD" -> {
                // It only helps BuildKit's cache, and buildah before 1.41 refuses it.
                text = LINK.matcher(text).replaceFirst("$1");
                stage.hasUsers |= value.contains("passwd");
            }
            case "CMD", "ENTRYPOINT" -> {
                if (!stage.shell.isEmpty() && !LIST.matcher(value).matches()) {
                    text = instruction + " " + stage.shell.substring(0, stage.shell.length() - 1) + ", " + quoted(value)
                            + "]";
                }
            }
            case "WORKDIR" -> {
                // COPY gives the directories that it creates to the user, and leaves the others as they are. Unlike
                // WORKDIR, it fails for a name that it cannot look up.
                boolean known = stage.hasUsers || stage.user.matches("[0-9:]+");
                if (takesContexts && known && !ROOT.matcher(stage.user).matches()) {
                    text += "\nCOPY --from=" + EMPTY_CONTEXT + " --chown=" + stage.user + " . ./";
                    needsEmptyContext = true;
                }
            }
            case "VOLUME" -> {
                postponed.add(text);
                return;
            }
            case "RUN" -> {
                if (stage.hasVolumes) {
                    runsWithVolumes.add(line.number());
                }
            }
            default -> {}
        }
        lines.add(text);
    }

    private void define(String instruction, String value, Stage stage) {
        var names = names(value);
        if (postponed.stream()
                .flatMap(volume -> USED.matcher(volume).results())
                .anyMatch(used -> names.contains(used.group(1)))) {
            writeVolumes();
        }
        if (instruction.equals("ARG")) {
            stage.arguments.add(value);
        } else {
            stage.arguments.removeIf(argument -> names.containsAll(names(argument)));
        }
    }

    private static Set<String> names(String definitions) {
        return SET.matcher(definitions).results().map(name -> name.group()).collect(Collectors.toSet());
    }

    /** Volumes come as late as possible, because older buildahs discard what RUN changes in them. */
    private void writeVolumes() {
        if (!postponed.isEmpty()) {
            stages.getLast().hasVolumes = true;
            lines.addAll(postponed);
            postponed.clear();
        }
    }

    private static String quoted(String text) {
        return text.chars()
                .mapToObj(each -> each < ' '
                        ? "\\u%04x".formatted(each)
                        : (each == '"' || each == '\\' ? "\\" : "") + (char) each)
                .collect(Collectors.joining("", "\"", "\""));
    }

    public String text() {
        return String.join("\n", lines) + "\n";
    }

    public boolean needsEmptyContext() {
        return needsEmptyContext;
    }

    /** Where this version of buildah may still make another image than BuildKit. */
    public Optional<String> warning(BuildahVersion version) {
        if (!version.discardsChangesInVolumes()) {
            return Optional.empty();
        }
        return runsWithVolumes.stream()
                .min(Comparator.naturalOrder())
                .map(line -> "line " + line + ": from here on, " + version + " discards what RUN changes in the image's"
                        + " volumes. BuildKit and buildah 1.37 keep it");
    }
}
