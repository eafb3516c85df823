package dev.muster.cli.host;

import dev.muster.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where ssh logs in. An empty user or port is left to ssh's settings, and the host may be an alias of theirs. */
record Target(String user, String host, String port) {

    static final String USER = "\\w[\\w.@-]*";

    /** No part begins with a dash or has characters of the shell: ssh passes the parts on to a ProxyCommand. */
    private static final Pattern FORM = Pattern.compile(
            "(?:(" + USER + ")@)?(?:\\[([0-9a-fA-F:][\\w:.%]*)]|(\\w[\\w.+-]*))(?::([1-9][0-9]{0,4}))?");

    private static final int MAX_PORT = 65535;

    static Target parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches() || (form.group(4) != null && Integer.parseInt(form.group(4)) > MAX_PORT)) {
            throw new CommandFailure("invalid host \"" + text + "\": expected [USER@]HOST[:PORT]");
        }
        return new Target(
                Objects.toString(form.group(1), ""),
                form.group(2) != null ? form.group(2) : form.group(3),
                Objects.toString(form.group(4), ""));
    }

    /** The arguments with which a user would log in. */
    List<String> login() {
        List<String> words = new ArrayList<>(port.isEmpty() ? List.of() : List.of("-p", port));
        words.add(user.isEmpty() ? host : user + "@" + host);
        return words;
    }

    /** The command line that runs the words on the host. ssh asks nothing: it fails instead. */
    List<String> ssh(List<String> words) {
        List<String> line = new ArrayList<>(List.of("ssh", "-T"));
        for (String option :
                List.of("BatchMode=yes", "ConnectTimeout=30", "ServerAliveInterval=20", "RemoteCommand=none")) {
            line.addAll(List.of("-o", option));
        }
        line.addAll(login());
        line.add(line.size() - 1, "--");
        words.forEach(word -> line.add("'" + word.replace("'", "'\\''") + "'"));
        return line;
    }

    /** The host and the port. */
    String name() {
        return port.isEmpty() ? host : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
