package dev.muster.cli.console;

import dev.muster.tar.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The arguments and variables as the caller gave them. The launcher replaces the caller's locale, and Java replaces
 * bytes that it cannot decode: this class undoes both. Such bytes are kept as {@link FileNames} keeps them.
 */
public final class CallerText {

    /** Set by the launcher: "=" and the caller's LC_ALL, or empty if the caller has none. */
    private static final String CALLER_LOCALE = "MUSTER_CALLER_LC_ALL";

    private static final char REPLACEMENT = 0xfffd;

    private CallerText() {}

    public static List<String> arguments(List<String> decoded) {
        List<String> line = exact("cmdline", decoded);
        return line.isEmpty() ? decoded : line.subList(line.size() - decoded.size(), line.size());
    }

    public static Map<String, String> environment(Map<String, String> decoded) {
        Map<String, String> environment = new HashMap<>(decoded);
        for (String variable : exact("environ", decoded.values())) {
            int equals = variable.indexOf('=');
            if (equals > 0) {
                environment.replace(variable.substring(0, equals), variable.substring(equals + 1));
            }
        }
        restoreLocale(environment);
        return environment;
    }

    /** Puts the caller's locale back into a copy of this process's environment. */
    public static void restoreLocale(Map<String, String> environment) {
        String locale = environment.remove(CALLER_LOCALE);
        if (locale != null && locale.isEmpty()) {
            environment.remove("LC_ALL");
        } else if (locale != null) {
            environment.put("LC_ALL", locale.substring(1));
        }
    }

    /** Whether the caller's bytes were valid UTF-8. */
    public static boolean isValid(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    /** The strings in a file of /proc/self; empty if Java has decoded all of them without loss. */
    private static List<String> exact(String file, Collection<String> decoded) {
        List<String> strings = new ArrayList<>();
        if (String.join("", decoded).indexOf(REPLACEMENT) < 0) {
            return strings;
        }
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(Path.of("/proc/self", file));
        } catch (IOException _) {
            // Without /proc, nothing shows the original bytes.
            return strings;
        }
        int start = 0;
        for (int end = 0; end < bytes.length; end++) {
            if (bytes[end] == 0) {
                strings.add(FileNames.text(bytes, start, end - start));
                start = end + 1;
            }
        }
        return strings;
    }
}
