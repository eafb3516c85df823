package dev.muster.cli.console;

import java.util.HashMap;
import java.util.Map;

/**
 * The caller's arguments and variables. Java decodes them by the locale, so the launcher sets one with UTF-8. Stack files
 * and other programs must see the caller's own locale, which this class puts back.
 */
public final class CallerText {

    /** Set by the launcher: "=" and the caller's LC_ALL, or empty if the caller has none. */
    private static final String CALLER_LOCALE = "MUSTER_CALLER_LC_ALL";

    private CallerText() {}

    public static Map<String, String> environment(Map<String, String> decoded) {
        Map<String, String> environment = new HashMap<>(decoded);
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

    /** Whether the caller's bytes were valid UTF-8. Java replaces all others with U+FFFD. */
    public static boolean isValid(String text) {
        return !text.contains("\uFFFD");
    }
}
