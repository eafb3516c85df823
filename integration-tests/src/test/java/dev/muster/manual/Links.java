package dev.muster.manual;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds broken links in HTML files, and in Markdown files as GitHub shows them. It does not follow links to other hosts. */
final class Links {

    static final Pattern OTHER_HOST = Pattern.compile("^(?:[a-z]+:|//)");

    private static final Pattern HTML_LINK = Pattern.compile("\\s(?:href|src)=\"([^\"]*)\"");
    private static final Pattern HTML_ID = Pattern.compile("\\sid=\"([^\"]*)\"");
    private static final Pattern MARKDOWN_LINK = Pattern.compile("]\\(([^)\\s]*)[^)]*\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*?) *$");
    private static final Pattern FENCED_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");

    private Links() {}

    /** Each link whose file or anchor does not exist, as {@code FILE: LINK}. */
    static List<String> broken(Path root, List<Path> files) {
        var anchors = new HashMap<Path, Set<String>>();
        var broken = new ArrayList<String>();
        for (var file : files) {
            for (var link : of(file)) {
                if (!OTHER_HOST.matcher(link).find() && !resolves(root, file, link, anchors)) {
                    broken.add(root.relativize(file) + ": " + link);
                }
            }
        }
        return broken;
    }

    /** The targets of the links, images, scripts and style sheets of a file. */
    static List<String> of(Path file) {
        if (!isMarkdown(file)) {
            return matches(HTML_LINK, Manual.read(file));
        }
        var text = withoutFencedBlocks(file).replaceAll("`[^`\n]*`", "code");
        var links = new ArrayList<>(matches(MARKDOWN_LINK, text));
        links.addAll(matches(HTML_LINK, text));
        return links;
    }

    private static boolean resolves(Path root, Path file, String link, Map<Path, Set<String>> anchors) {
        var parts = link.split("#", 2);
        var target = parts[0].startsWith("/")
                ? root.resolve(parts[0].substring(1))
                : parts[0].isEmpty() ? file : file.resolveSibling(parts[0]);
        if (!Files.exists(target)) {
            return false;
        }
        return parts.length == 1
                || parts[1].isEmpty()
                || anchors.computeIfAbsent(target.normalize(), Links::anchors).contains(parts[1]);
    }

    /** GitHub drops a heading's punctuation, turns each space into a hyphen, and numbers repeated headings. */
    private static Set<String> anchors(Path file) {
        if (!isMarkdown(file)) {
            return Set.copyOf(matches(HTML_ID, Manual.read(file)));
        }
        var anchors = new HashSet<String>();
        for (var heading : matches(HEADING, withoutFencedBlocks(file))) {
            var name = MARKDOWN_LINK
                    .matcher(heading.toLowerCase(Locale.ROOT))
                    .replaceAll("")
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            var anchor = name;
            for (int number = 1; !anchors.add(anchor); number++) {
                anchor = name + "-" + number;
            }
        }
        return anchors;
    }

    private static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }

    private static String withoutFencedBlocks(Path file) {
        return FENCED_BLOCK.matcher(Manual.read(file)).replaceAll("");
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
