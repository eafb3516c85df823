package dev.muster.runner;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;

/**
 * {@code ReportMain FOLDER COMMAND} turns JUnit's report in a job's folder into the files that {@code
 * deploy/lib/test/tally.sh} counts. The command, followed by the name of a test, repeats that test.
 */
public final class ReportMain {
    private static final int MAX_LINES = 40;
    private static final int MAX_COLUMNS = 400;

    private final Path folder;
    private final String command;
    private final Map<String, Double> secondsByClass = new TreeMap<>();
    private final Set<String> shownTraces = new HashSet<>();

    private ReportMain(Path folder, String command) {
        this.folder = folder;
        this.command = command;
    }

    public static void main(String... args) throws Exception {
        var report = new ReportMain(Path.of(args[0]), args[1]);
        // Each escaped character of a failure's message counts against these limits.
        var parsers = DocumentBuilderFactory.newDefaultInstance();
        parsers.setAttribute("jdk.xml.maxGeneralEntitySizeLimit", 0);
        parsers.setAttribute("jdk.xml.totalEntitySizeLimit", 0);
        var tests = parsers.newDocumentBuilder()
                .parse(report.folder.resolve("TEST-junit-jupiter.xml").toFile())
                .getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            report.add((Element) tests.item(i));
        }
        for (var entry : report.secondsByClass.entrySet()) {
            report.append("classes", "%4d %s".formatted(Math.round(entry.getValue()), entry.getKey()));
        }
    }

    private void add(Element test) throws IOException {
        String type = test.getAttribute("classname").replaceAll("^dev[.]muster[.]|[$].*", "");
        String name = type + "#" + test.getAttribute("name").replaceFirst("\\(.*\\)", "");
        secondsByClass.merge(type, Double.valueOf(test.getAttribute("time").replace(",", "")), Double::sum);
        var failure = text(test, "failure").or(() -> text(test, "error"));
        var skipped = text(test, "skipped");
        if (failure.isPresent()) {
            append("failed", name);
            // A failure of a whole class is reported for each of its tests.
            if (shownTraces.add(type + failure.get())) {
                // The steps of a test on a cluster build on each other.
                String repeated = type.endsWith("IT") ? type : name.replaceFirst("\\[.*", "");
                append(
                        "failures",
                        "\nFAILED: " + name + "\n" + shortened(failure.get()) + "  repeat: " + command + repeated);
            }
        } else if (skipped.isPresent()) {
            String reason = skipped.get().lines().findFirst().orElse("");
            append("skipped", name + ": " + reason.replaceFirst("^org.opentest4j.\\w+: (Assumption failed: )?", ""));
        } else {
            append("passed", name);
        }
    }

    private static Optional<String> text(Element test, String tag) {
        return Optional.ofNullable(test.getElementsByTagName(tag).item(0))
                .map(node -> node.getTextContent().strip());
    }

    /** The beginning of a stack trace, without the frames of libraries. The job's log has all of it. */
    private static String shortened(String trace) {
        return trace.lines()
                .filter(line -> !line.matches("\\s+(at (?!dev[.]muster[.]).*\\)|[.]{3} \\d+ more)"))
                .limit(MAX_LINES)
                .map(line -> line.length() > MAX_COLUMNS ? line.substring(0, MAX_COLUMNS) + "…" : line)
                .collect(joining("\n"))
                .indent(4);
    }

    private void append(String file, String line) throws IOException {
        Files.writeString(folder.resolve(file), line + "\n", CREATE, APPEND);
    }
}
