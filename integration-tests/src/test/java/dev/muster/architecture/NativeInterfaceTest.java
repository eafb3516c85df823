package dev.muster.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Lets the C compilers of amd64 and arm64 check the numbers and structures that the code shares with the kernel and
 * with libraries. Nothing that they compile is run. {@code deploy/host-setup.sh --tests} installs them.
 */
@Tag("kernel")
@Tag("group.install")
class NativeInterfaceTest {
    /** The code that {@link ArchitectureTest} allows to make native calls, and the BPF programs. */
    private static final Pattern NATIVE = Pattern.compile(
            ".*\\.(net\\.link|net\\.shortcut|worker\\.mount|runtime\\.seccomp)\\..*|.*\\.(Nftables|NamedPipe)");

    private static final Properties NAMES = new Properties();
    private static final List<Constant> CONSTANTS = new ArrayList<>();

    @TempDir
    Path directory;

    enum Target {
        AMD64("x86_64-linux-gnu"),
        ARM64("aarch64-linux-gnu");

        private final String triplet;

        Target(String triplet) {
            this.triplet = triplet;
        }
    }

    private record Constant(String owner, String name, long value, boolean wide) {
        boolean isListedAs(String key) {
            var listed = words(key);
            return listed.contains(name) || listed.contains(owner + "." + name) || listed.contains(owner + ".*");
        }

        /** A name that ends in _ON_AMD64 or _ON_ARM64 is used on that architecture only. */
        boolean isUsedOn(Target target) {
            return !name.matches(".*_ON_(AMD|ARM)64") || name.endsWith(target.name());
        }

        String assertion() {
            var inC = NAMES.getProperty(owner + "." + name, NAMES.getProperty(name, name));
            return "_Static_assert((%s) (%s) == %d, \"%s.%s\");\n"
                    .formatted(wide ? "long" : "int", inC.replace("VALUE", Long.toString(value)), value, owner, name);
        }
    }

    @BeforeAll
    static void readTheClasses() throws IOException, ReflectiveOperationException {
        try (var in = NativeInterfaceTest.class.getResourceAsStream("/native/names.properties")) {
            NAMES.load(in);
        }
        var classes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(file -> NATIVE.matcher(
                                file.asURI().toString().replace('/', '.').replaceFirst("\\.class$", ""))
                        .matches())
                .importPackages("dev.muster");
        for (JavaClass each : classes) {
            for (Field field : each.reflect().getDeclaredFields()) {
                var type = field.getType();
                if (Modifier.isStatic(field.getModifiers())
                        && List.of(byte.class, short.class, int.class, long.class)
                                .contains(type)) {
                    field.setAccessible(true);
                    CONSTANTS.add(new Constant(
                            each.getSimpleName(), field.getName(), field.getLong(null), type == long.class));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void constantsHaveTheValuesOfTheHeaders(Target target) throws Exception {
        var assertions = CONSTANTS.stream()
                .filter(each -> each.isUsedOn(target) && !each.isListedAs("own") && !each.isListedAs("unpublished"))
                .map(Constant::assertion)
                .toList();

        assertThat(assertions).hasSizeGreaterThan(250);
        assertThat(compile(target, String.join("", assertions)))
                .as("a new constant needs its C name, or a place in native/names.properties")
                .isEmpty();
    }

    @Test
    void structuresAreTheSameOnBothArchitectures() throws Exception {
        var amd64 = structures(Target.AMD64);
        var arm64 = structures(Target.ARM64);

        for (String name : words("structures")) {
            assertThat(arm64.get(name)).as(name).isNotNull().isEqualTo(amd64.get(name));
        }
        assertThat(arm64.get("epoll_event"))
                .as("a structure that differs in its padding")
                .isNotEqualTo(amd64.get("epoll_event"));
    }

    @Test
    void aValueOfTheOtherArchitectureIsNoticed() throws Exception {
        var assertion = new Constant("Example", "O_DIRECTORY", 0x10000, false).assertion();

        assertThat(compile(Target.AMD64, assertion)).isEmpty();
        assertThat(compile(Target.ARM64, assertion)).contains("Example.O_DIRECTORY");
    }

    /** GCC can print C's types as Go's, with the size of each field and of the whole. */
    private Map<String, String> structures(Target target) throws Exception {
        Path dump = directory.resolve(target + ".go");
        assertThat(compile(target, "", "-fdump-go-spec=" + dump)).isEmpty();
        var result = new TreeMap<String, String>();
        Pattern.compile("(?m)^type _(\\w+) struct (.*\\nconst _sizeof_.*)$")
                .matcher(Files.readString(dump))
                .results()
                .forEach(found -> result.put(found.group(1), found.group(2)));
        return result;
    }

    /** Returns the compiler's errors. */
    private String compile(Target target, String source, String... options) throws Exception {
        Path file = directory.resolve("check.c");
        try (var headers = getClass().getResourceAsStream("/native/headers.h")) {
            Files.write(file, headers.readAllBytes());
        }
        Files.writeString(file, source, StandardOpenOption.APPEND);
        var command = new ArrayList<>(
                List.of(target.triplet + "-gcc", "-S", "-w", "-fsigned-char", "-o", "/dev/null", file.toString()));
        command.addAll(List.of("-isystem", "/usr/" + target.triplet + "/include"));
        command.addAll(List.of(options));
        Path errors = directory.resolve("errors");
        var compiler =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        try {
            assertThat(compiler.waitFor(2, TimeUnit.MINUTES))
                    .as("the compiler ends")
                    .isTrue();
            return compiler.exitValue() == 0
                    ? ""
                    : "exit code " + compiler.exitValue() + "\n" + Files.readString(errors);
        } finally {
            compiler.destroyForcibly();
        }
    }

    private static List<String> words(String key) {
        return List.of(NAMES.getProperty(key).split(" +"));
    }
}
