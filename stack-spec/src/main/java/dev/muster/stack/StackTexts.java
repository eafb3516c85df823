package dev.muster.stack;

import dev.muster.api.StackFile;
import dev.muster.api.StackInputs;
import dev.muster.host.SizeText;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.document.YamlReader;
import dev.muster.stack.load.StackLoader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Stack files as a cluster keeps them, so that the next person can change what was deployed. Pure. */
public final class StackTexts {
    /**
     * The limit for all files of a stack together. Every manager holds them in memory; a stack of a hundred services
     * has about 50 KB.
     */
    public static final int MAX_BYTES = 256 * 1024;

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([_a-zA-Z][_a-zA-Z0-9]*)");
    private static final Pattern ONE_VARIABLE = Pattern.compile("\\$\\{?[_a-zA-Z][_a-zA-Z0-9]*}?");

    private StackTexts() {}

    /** The files to store. A file's text is left out if it is too large or contains the content of a secret. */
    public static List<StackFile> kept(List<StackLoader.Source> sources) {
        return bounded(sources.stream()
                .map(source -> hasSecret(source)
                        ? without(source.name(), "it contains the value of a secret")
                        : StackFile.newBuilder()
                                .setName(source.name())
                                .setText(source.text())
                                .build())
                .toList());
    }

    /** The same files, without their texts if these are too large together. */
    public static List<StackFile> bounded(List<StackFile> files) {
        long bytes = files.stream()
                .mapToLong(file -> file.getText().getBytes(StandardCharsets.UTF_8).length)
                .sum();
        return bytes <= MAX_BYTES
                ? files
                : files.stream()
                        .map(file -> without(file.getName(), "the files are larger than " + SizeText.of(MAX_BYTES)))
                        .toList();
    }

    /** Whether a cluster keeps these variables and env files. They have a limit of their own, of the same size. */
    public static boolean fits(StackInputs inputs) {
        return inputs.getSerializedSize() <= MAX_BYTES;
    }

    private static StackFile without(String name, String why) {
        return StackFile.newBuilder().setName(name).setLeftOut(why).build();
    }

    private static boolean hasSecret(StackLoader.Source source) {
        Optional<Value.Mapping> secrets = YamlReader.read(source.name(), source.text(), new Problems(), new Problems())
                .filter(Value.Mapping.class::isInstance)
                .flatMap(document -> ((Value.Mapping) document).mapping("secrets"));
        return secrets.stream()
                .flatMap(all -> all.fields().values().stream())
                .map(StackTexts::content)
                .anyMatch(content ->
                        !content.isEmpty() && !ONE_VARIABLE.matcher(content).matches());
    }

    private static String content(Value.Field secret) {
        return secret.value() instanceof Value.Mapping definition ? definition.text("content") : "";
    }

    /** The variables that a text names, in alphabetical order. */
    public static Set<String> variables(String text) {
        Set<String> names = new TreeSet<>();
        text.lines()
                .filter(line -> !line.stripLeading().startsWith("#"))
                .map(line -> line.replace("$$", ""))
                .forEach(line -> VARIABLE.matcher(line).results().forEach(found -> names.add(found.group(1))));
        return names;
    }
}
