package dev.muster.cli.transport;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part {@code [USER@]HOST[:PORT][/PATH]} of an address; a missing part is empty. An IPv6 address is written in
 * brackets, which are not part of the host.
 */
record Authority(String user, String host, String port, String path) {

    private static final Pattern FORM =
            Pattern.compile("(?:([^/@]*)@)?(?:\\[([0-9a-fA-F:.%\\w]+)]|([^/@:\\[\\]\\s]*))(?::([0-9]{1,5}))?(/\\S*)?");

    private static final int MAX_PORT = 65535;

    /**
     * Parses the text.
     *
     * @param whole the whole address, for the error message
     */
    static Authority parse(String whole, String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || (form.group(4) != null && Integer.parseInt(form.group(4)) > MAX_PORT)) {
            throw new UnreachableFailure("unable to parse docker host `" + whole + "`: expected HOST:PORT");
        }
        String host = form.group(2) != null ? form.group(2) : form.group(3);
        return new Authority(or(form.group(1)), host, or(form.group(4)), or(form.group(5)));
    }

    private static String or(String text) {
        return text == null ? "" : text;
    }
}
