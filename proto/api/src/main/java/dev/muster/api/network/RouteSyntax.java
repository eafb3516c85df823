package dev.muster.api.network;

import java.util.regex.Pattern;

/**
 * The texts that a route may hold. Managers check them when they are given, and nodes again before they reach the
 * proxy's configuration. None has a space, a quote, a backslash or "#". Pure.
 */
public final class RouteSyntax {
    private static final int MAX_LENGTH = 253;
    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";

    /** The last label of a name is no number, so an IP address is no name. */
    private static final String NAME = "(?:" + LABEL + "[.])*(?![0-9]+(?::|$))" + LABEL;

    private static final Pattern HOST = Pattern.compile("(?:[*][.](?=.*[.]))?" + NAME);
    private static final Pattern REDIRECT = Pattern.compile(NAME + "(?::([1-9][0-9]{0,4}))?");
    private static final Pattern PATH = Pattern.compile("(?:/(?![.]{1,2}(?:/|$))[A-Za-z0-9._~-]+)*");
    private static final Pattern SUBNET = Pattern.compile("[0-9a-f:.]+/[0-9]{1,3}");
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@+-]{0,63}");

    /** The proxy computes the hash for each request, so a costly one would hold up all other routes. */
    private static final Pattern HASH = Pattern.compile("[$]2[aby][$]0[4-7][$][./A-Za-z0-9]{53}"
            + "|[$]5[$][./A-Za-z0-9]{1,16}[$][./A-Za-z0-9]{43}"
            + "|[$]6[$][./A-Za-z0-9]{1,16}[$][./A-Za-z0-9]{86}");

    private RouteSyntax() {}

    public static boolean isHost(String text) {
        return matches(HOST, text);
    }

    public static boolean isRedirect(String text) {
        var found = REDIRECT.matcher(text);
        return text.length() <= MAX_LENGTH
                && found.matches()
                && (found.group(1) == null || Integer.parseInt(found.group(1)) <= 65_535);
    }

    public static boolean isPath(String text) {
        return matches(PATH, text);
    }

    /** 0 stands for the default. */
    public static boolean isHeaderLimit(long bytes) {
        return bytes == 0 || (bytes >= 16 * 1024 && bytes <= 128 * 1024);
    }

    public static boolean isSubnet(String text) {
        return matches(SUBNET, text)
                && (Subnet.parse(text).isPresent() || Subnet.parse6(text).isPresent());
    }

    public static boolean isUser(String text) {
        return matches(USER, text);
    }

    /** bcrypt with a cost of up to 7, or SHA-crypt with its default rounds. */
    public static boolean isPasswordHash(String text) {
        return matches(HASH, text);
    }

    private static boolean matches(Pattern pattern, String text) {
        return text.length() <= MAX_LENGTH && pattern.matcher(text).matches();
    }
}
