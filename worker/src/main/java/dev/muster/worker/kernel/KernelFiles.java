package dev.muster.worker.kernel;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.StringTokenizer;
import java.util.stream.Stream;

/**
 * Reads small files of the kernel. A missing file counts as empty: kernels differ, and processes end. A scrape reads thousands of these
 * files, so there are no regular expressions and no large buffers here.
 */
public final class KernelFiles {
    /** The rate of the clock in which the kernel reports processor time (USER_HZ). */
    public static final double TICKS_PER_SECOND = 100;

    /** Version 1 of cgroups says "no limit" with a number near the largest, rounded to pages. */
    private static final long NO_LIMIT_FROM = 1L << 62;

    /** The kernel does not tell the size of these files, and Java would allocate 8 KB for each. */
    private static final int USUAL_BYTES = 512;

    private KernelFiles() {}

    public static List<String> lines(Path file) {
        return content(file).lines().toList();
    }

    public static String text(Path file) {
        return content(file).strip();
    }

    private static String content(Path file) {
        try (var in = Files.newInputStream(file)) {
            // Names of processes and links may be any bytes.
            var start = new String(in.readNBytes(USUAL_BYTES), StandardCharsets.ISO_8859_1);
            return start.length() < USUAL_BYTES
                    ? start
                    : start + new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /** The words of each line that has any. */
    public static Stream<String[]> words(Path file) {
        return content(file).lines().map(KernelFiles::words).filter(words -> words.length > 0);
    }

    public static String[] words(String line) {
        var tokens = new StringTokenizer(line);
        var words = new String[tokens.countTokens()];
        Arrays.setAll(words, _ -> tokens.nextToken());
        return words;
    }

    /** The number in a file. It is 0 if the file says "max", or has a number near the largest long, which also means no limit. */
    public static long number(Path file) {
        return number(text(file));
    }

    public static long number(String text) {
        try {
            // These two are frequent, and an exception costs more than reading a file.
            long number = text.isEmpty() || text.equals("max") ? 0 : Long.parseLong(text);
            return number < NO_LIMIT_FROM ? number : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Reads a file of "key number" lines. */
    public static Fields fields(Path file) {
        return new Fields("\n" + content(file) + "\n");
    }

    /** The lines of a file, each between two newlines. */
    public record Fields(String lines) {
        /** The number after a key; 0 if the key is missing. */
        public long of(String key) {
            int at = lines.indexOf("\n" + key + " ");
            return at < 0
                    ? 0
                    : number(lines.substring(at + key.length() + 1, lines.indexOf('\n', at + 1))
                            .strip());
        }
    }
}
