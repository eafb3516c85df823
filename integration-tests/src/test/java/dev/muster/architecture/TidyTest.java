package dev.muster.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks the sources: sizes, names, package descriptions, and no clock or randomness outside the main classes. Code
 * that exceeds a size limit is listed in {@code tidy-exceptions.txt} with its size; the list may only shrink.
 */
class TidyTest {
    private static final int MAX_FILE = 400;
    private static final int MAX_METHOD = 70;
    private static final int MAX_TEMPLATE_LINE = 120;
    private static final Pattern BANNED_TYPE =
            Pattern.compile("(Abstract|Base)[A-Z].*|.*(Impl|Utils?|Helpers?|Info|Data)|(Common|Misc)[A-Z]?.*");
    private static final Pattern BANNED_WORD = Pattern.compile("(?<![A-Z])MOST(?![A-Z])|Figures\\b");
    private static final Pattern INDIRECT_TEST_NAME = Pattern.compile("(?<!private )void (who|what)[A-Z]\\w*");
    private static final Set<String> BANNED_PACKAGES = Set.of("util", "utils", "common", "helper", "helpers", "misc");
    private static final Pattern CLOCK_OR_RANDOMNESS = Pattern.compile(
            "\\b(Instant|LocalDateTime|ZonedDateTime|OffsetDateTime)\\.now\\(\\)|System\\.(nanoTime|currentTimeMillis)"
                    + "|Math\\.random|UUID\\.randomUUID|Clock\\.system|InstantSource\\.system");
    private static final Pattern UNSEEDED = Pattern.compile("Math\\.random|UUID\\.random");
    private static final Pattern OWN_SLEEP = Pattern.compile("Thread(\\.|::)sleep|TimeUnit\\.\\w+\\.sleep|parkNanos");
    private static final Pattern OWN_BACKOFF_OR_UNIT = Pattern.compile(
            "(\\w+) = [^;]*\\b\\1\\.multipliedBy\\(2\\)"
                    + "|multipliedBy\\(1L? <<|\\+\\s*\" ?[kMGT]i?B\\b|\\.to[A-Z][a-z]+s\\(\\)\\s*\\+\\s*\" (m?s|min|minutes|h|hours|days)\\b");
    private static final Pattern UNFINISHED = Pattern.compile("\\b(TODO|FIXME|XXX)\\b|@author\\b|@Disabled\\b");
    private static final Pattern SWALLOWED = Pattern.compile("catch \\([^)]*\\) \\{\\s*\\}");

    private static Path root;
    private static List<Path> files;
    private static List<CompilationUnitTree> units;

    @BeforeAll
    static void list() {
        root = SourceTree.root();
        files = SourceTree.files();
        units = SourceTree.parse(files);
        assertThat(files).hasSizeGreaterThan(100);
    }

    /** Otherwise each full garbage collection would stop the later tests of this JVM for seconds. */
    @AfterAll
    static void freeMemory() {
        units = List.of();
    }

    private static String name(Path file) {
        return root.relativize(file).toString();
    }

    private static boolean isMain(Path file) {
        return file.getFileName().toString().endsWith("Main.java");
    }

    private static boolean isTest(Path file) {
        return file.toString().contains("/src/test/");
    }

    @Test
    void filesAndMethodsAreShortEnoughToRead() {
        Map<String, Integer> tooLong = new TreeMap<>();
        for (Path file : files) {
            int lines = (int) SourceTree.lines(file).lines().count();
            if (lines > MAX_FILE) {
                tooLong.put(name(file), lines);
            }
        }
        for (CompilationUnitTree unit : units) {
            methods(unit).forEach((method, lines) -> {
                if (lines > MAX_METHOD) {
                    tooLong.put(name(Path.of(unit.getSourceFile().toUri())) + "#" + method, lines);
                }
            });
        }
        Set<String> found = tooLong.entrySet().stream()
                .map(e -> e.getKey() + " " + e.getValue())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(found)
                .as("longer than %d lines a file, %d a method", MAX_FILE, MAX_METHOD)
                .isEqualTo(exceptions());
    }

    @Test
    void linesOfTemplatesAreShortEnoughToRead() throws IOException {
        try (var templates = Files.list(root.resolve("manager/dashboard/src/main/jte"))) {
            assertThat(templates)
                    .isNotEmpty()
                    .allSatisfy(template -> assertThat(SourceTree.lines(template)
                                    .lines()
                                    .filter(line -> line.length() > MAX_TEMPLATE_LINE))
                            .as("lines of %s with more than %d characters", name(template), MAX_TEMPLATE_LINE)
                            .isEmpty());
        }
    }

    private static Set<String> exceptions() {
        return SourceTree.lines(root.resolve("integration-tests/src/test/resources/tidy-exceptions.txt"))
                .lines()
                .filter(l -> !l.isBlank() && !l.startsWith("#"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, Integer> methods(CompilationUnitTree unit) {
        Map<String, Integer> found = new TreeMap<>();
        SourcePositions positions = Trees.instance(javax.tools.ToolProvider.getSystemJavaCompiler()
                        .getTask(null, null, d -> {}, null, null, List.of()))
                .getSourcePositions();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void none) {
                if (method.getBody() != null) {
                    long start = positions.getStartPosition(unit, method.getBody());
                    long end = positions.getEndPosition(unit, method.getBody());
                    if (start >= 0 && end > start) {
                        int lines = (int) (unit.getLineMap().getLineNumber(end)
                                - unit.getLineMap().getLineNumber(start)
                                - 1);
                        found.merge(method.getName().toString(), lines, Math::max);
                    }
                }
                return super.visitMethod(method, null);
            }
        }.scan(unit, null);
        return found;
    }

    @Test
    void typesHaveTellingNames() {
        List<String> banned = new ArrayList<>();
        for (CompilationUnitTree unit : units) {
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitClass(ClassTree type, Void none) {
                    if (BANNED_TYPE.matcher(type.getSimpleName()).matches()) {
                        banned.add(name(Path.of(unit.getSourceFile().toUri())) + ": " + type.getSimpleName());
                    }
                    return super.visitClass(type, null);
                }
            }.scan(unit, null);
        }
        assertThat(banned).isEmpty();
    }

    @Test
    void noTwoClassesOfAModuleShareAName() {
        var names = files.stream()
                .map(Path::toString)
                .filter(file -> file.contains("/src/main/") && !file.endsWith("package-info.java"))
                .map(file -> file.replaceFirst("/src/main/.*/", ": "));
        assertThat(names).doesNotHaveDuplicates();
    }

    /** In a format with arguments, the logger drops a single apostrophe, and fills in no argument after it. */
    @Test
    void logFormatsDoubleTheirApostrophes() {
        var format = Pattern.compile("(?m)\"[^\"\\n]*\\w'\\w[^\"\\n]*(?:\"\\s*\\+\\s*\"[^\"\\n]*)? \\{0}");
        assertThat(offences(format, file -> !isTest(file))).isEmpty();
    }

    @Test
    void namesUseTheUsualWords() {
        assertThat(offences(BANNED_WORD, f -> !f.endsWith("TidyTest.java")))
                .as("say MAX and Metrics")
                .isEmpty();
        assertThat(offences(INDIRECT_TEST_NAME, TidyTest::isTest))
                .as("begin a test's name with its subject or its verb")
                .isEmpty();
    }

    @Test
    void pausesSizesAndDurationsAreMadeInOneWay() {
        assertThat(offences(
                        OWN_BACKOFF_OR_UNIT,
                        file -> !isTest(file) && !name(file).startsWith("proto/host/")))
                .as("use Backoff, SizeText and DurationText")
                .isEmpty();
    }

    @Test
    void everyPackageSaysWhatItIsFor() {
        Set<Path> packages = files.stream()
                .filter(f -> !isTest(f))
                .map(Path::getParent)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(packages).allSatisfy(p -> {
            assertThat(BANNED_PACKAGES).doesNotContain(p.getFileName().toString());
            Path description = p.resolve("package-info.java");
            assertThat(description).exists();
            assertThat(SourceTree.lines(description)).startsWith("/**").contains("@NullMarked");
        });
    }

    @Test
    void clocksAndRandomnessAreNamedInMainsOnly() {
        assertThat(offences(CLOCK_OR_RANDOMNESS, f -> !isMain(f) && !isTest(f))).isEmpty();
    }

    @Test
    void testsUseNoRandomnessWithoutASeed() {
        assertThat(offences(UNSEEDED, f -> isTest(f) && !f.endsWith("TidyTest.java")))
                .isEmpty();
    }

    @Test
    void timePassesInOneWay() {
        assertThat(offences(OWN_SLEEP, f -> !f.endsWith("Sleep.java") && !f.endsWith("TidyTest.java")))
                .isEmpty();
    }

    @Test
    void nothingIsLeftUnfinishedOrSwallowed() {
        assertThat(offences(UNFINISHED, f -> !f.getFileName().toString().equals("TidyTest.java")))
                .isEmpty();
        assertThat(offences(SWALLOWED, f -> true)).isEmpty();
    }

    private static List<String> offences(Pattern pattern, java.util.function.Predicate<Path> which) {
        List<String> found = new ArrayList<>();
        for (Path file : files) {
            if (!which.test(file)) {
                continue;
            }
            String text = SourceTree.lines(file);
            Matcher matcher = pattern.matcher(text);
            while (matcher.find()) {
                long line = text.substring(0, matcher.start()).lines().count();
                found.add(name(file) + ":" + line + ": " + matcher.group().strip());
            }
        }
        return found;
    }

    @Test
    void theTopLevelStaysAsItIs() throws IOException {
        try (var entries = Files.list(root)) {
            Set<String> names = entries.map(p -> p.getFileName().toString())
                    .filter(n -> !n.startsWith(".") && !n.equals("target"))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertThat(names)
                    .isEqualTo(new TreeSet<>(Set.of(
                            "pom.xml",
                            "manager",
                            "worker",
                            "proto",
                            "overlay-net",
                            "stack-spec",
                            "deploy",
                            "integration-tests",
                            "README.md",
                            "CONTRIBUTING.md",
                            "CHANGELOG.md",
                            "LICENSE")));
        }
    }
}
