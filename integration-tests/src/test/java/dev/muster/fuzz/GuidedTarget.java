package dev.muster.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What Jazzer calls for {@code deploy/fuzz.sh --minutes}. It chooses inputs by the code that they reach. */
public final class GuidedTarget {
    private static final Subject SUBJECT = Subjects.stream()
            .filter(subject -> subject.name().equals(System.getProperty("parser")))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("there are these parsers: " + Subjects.all()));

    private GuidedTarget() {}

    /** Writes the parser's examples into the directory of inputs. It runs them too, so that no input times out while classes are loaded. */
    public static void fuzzerInitialize(String[] arguments) throws IOException {
        for (int i = 0; i < SUBJECT.examples().size(); i++) {
            var example = SUBJECT.examples().get(i);
            Files.writeString(Path.of(arguments[0], "example-" + i), example);
            var _ = SUBJECT.property().accepts(example);
        }
    }

    public static void fuzzerTestOneInput(byte[] input) {
        var text = new String(input, UTF_8);
        var _ = SUBJECT.property().accepts(text.indexOf('\uFFFD') < 0 ? text : new String(input, ISO_8859_1));
    }
}
