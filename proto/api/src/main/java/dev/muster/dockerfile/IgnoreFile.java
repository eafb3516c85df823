package dev.muster.dockerfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** The patterns of a .dockerignore, as Docker reads them: the last that matches a path or its parent decides. Immutable. */
public final class IgnoreFile {
    private static final Pattern TOKEN = Pattern.compile("\\*\\*/?|\\[[^]]++]|\\\\?.");

    /** An exception that can match in directories which it does not name. */
    private static final Pattern DEEP_EXCEPTION = Pattern.compile("!(.*\\*\\*|[^*?\\[]*+[*?\\[].*/)");

    private record Rule(String line, boolean excludes, Pattern paths) {}

    private final List<Rule> rules = new ArrayList<>();

    /** @throws IllegalArgumentException if a pattern is malformed */
    public IgnoreFile(String text) {
        for (var line : text.lines()
                .filter(each -> !each.startsWith("#"))
                .map(String::strip)
                .toList()) {
            boolean excludes = !line.startsWith("!");
            var glob = clean(line.substring(excludes ? 0 : 1).strip());
            if (!glob.isEmpty()) {
                rules.add(new Rule(excludes ? glob : "!" + glob, excludes, compile(glob)));
            }
        }
    }

    private static String clean(String path) {
        var names = new ArrayList<String>();
        for (var name : path.split("/", -1)) {
            if (name.equals("..") && !names.isEmpty()) {
                names.removeLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }

    private static Pattern compile(String glob) {
        var regex = TOKEN.matcher(glob)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "**", "**/" -> found.end() == glob.length() ? ".*" : "(.*/)?";
                            case "*" -> "[^/]*";
                            case "?" -> "[^/]";
                            case String set
                            when set.startsWith("[") -> "[" + set.substring(1).replaceAll("(?<!\\\\)[\\[&]", "\\\\$0");
                            case String other -> Pattern.quote(other.replaceFirst("^\\\\(?=.)", ""));
                        }));
        try {
            return Pattern.compile(regex + "(/.*)?", Pattern.DOTALL);
        } catch (PatternSyntaxException _) {
            throw new IllegalArgumentException("the pattern " + glob + " of the ignore file is malformed");
        }
    }

    /** Whether this path in the context stays out. */
    public boolean excludes(String path) {
        var cleaned = clean(path);
        return rules.reversed().stream()
                .filter(rule -> rule.paths().matcher(cleaned).matches())
                .findFirst()
                .filter(Rule::excludes)
                .isPresent();
    }

    /**
     * The patterns in a form from which buildah gets the same files. Empty if there is none: buildah enters an excluded
     * directory only if an exception begins with that very name.
     */
    public Optional<String> forBuildah() {
        if (rules.stream().anyMatch(rule -> DEEP_EXCEPTION.matcher(rule.line()).lookingAt())) {
            return Optional.empty();
        }
        // The slash keeps a # or a ! at the start of a name from counting as syntax.
        return Optional.of(rules.stream()
                .map(rule -> (rule.excludes() ? "/" : "") + rule.line() + "\n")
                .collect(Collectors.joining()));
    }
}
