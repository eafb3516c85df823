package dev.muster.manager.monitoring.notify;

import dev.muster.api.text.SyntaxFailure;
import java.io.ByteArrayInputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A receiver of email, as its secret has it: a URL, and below it the certificates of a private CA, if there is one. Pure.
 * Each {@link SyntaxFailure} quotes nothing of the text.
 *
 * @param startTls TLS begins with STARTTLS, and not at once
 * @param server a host, and a port if it is not the usual one
 * @param user empty if there is no login
 * @param authority in PEM; empty if the host's authorities count
 */
public record MailAccount(
        boolean startTls, String server, String user, String password, String from, List<String> to, String authority) {
    private static final int MAX_RECIPIENTS = 20;
    private static final Pattern URL = Pattern.compile("(?i)smtp(s?)://(?:([^:/?]*):([^/?]*)@)?([^/?@]*)/?\\?(.*)");
    private static final Pattern SERVER =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}])(?::([1-9][0-9]{0,4}))?");
    private static final Pattern ADDRESS = Pattern.compile("[\\w!#$%&'*+/=^`{|}~.-]{1,64}@[A-Za-z0-9.-]{1,253}");

    public MailAccount {
        to = to.stream().distinct().toList();
        require(
                SERVER.matcher(server).matches() && port(server, startTls) <= 0xffff,
                "the mail server must be HOST or HOST:PORT");
        require(user.isEmpty() == password.isEmpty(), "a login needs both a user name and a password");
        require(
                (user + password).chars().noneMatch(Character::isISOControl),
                "the login must not have control characters");
        require(isAddress(from), "the sender must be one address, such as muster@example.com");
        require(
                !to.isEmpty() && to.size() <= MAX_RECIPIENTS && to.stream().allMatch(MailAccount::isAddress),
                "the recipients must be 1 to " + MAX_RECIPIENTS + " addresses, such as ops@example.com");
        require(
                authority.isEmpty() || !certificates(authority).isEmpty(),
                "the root certificate of the mail server must be in PEM format");
    }

    static boolean isMeant(String text) {
        return text.strip().matches("(?is)smtps?:.*");
    }

    public static MailAccount parse(String text) {
        var lines = text.strip().split("\\R", 2);
        var url = URL.matcher(lines[0].strip());
        require(
                url.matches(),
                "expected smtps://USER:PASSWORD@HOST?from=ADDRESS&to=ADDRESS, with %2F for a / and %3F for a ? in the login");
        var from = new ArrayList<String>();
        var to = new ArrayList<String>();
        for (var option : url.group(5).split("&", -1)) {
            require(option.startsWith("from=") || option.startsWith("to="), "the URL takes only from= and to=");
            for (var address : option.substring(option.indexOf('=') + 1).split(",", -1)) {
                (option.startsWith("to=") ? to : from).add(decoded(address));
            }
        }
        return new MailAccount(
                url.group(1).isEmpty(),
                url.group(4),
                decoded(Objects.requireNonNullElse(url.group(2), "")),
                decoded(Objects.requireNonNullElse(url.group(3), "")),
                String.join(",", from),
                to,
                lines.length > 1 ? lines[1].strip() : "");
    }

    /** What {@link #parse} reads. */
    public String secretText() {
        return (startTls ? "smtp://" : "smtps://")
                + (user.isEmpty() ? "" : encoded(user) + ":" + encoded(password) + "@") + server + "?from="
                + encoded(from) + "&to=" + to.stream().map(MailAccount::encoded).collect(Collectors.joining(","))
                + "\n" + authority;
    }

    String host() {
        return server.replaceFirst(":[0-9]+$", "").replaceAll("[\\[\\]]", "");
    }

    int port() {
        return port(server, startTls);
    }

    private static int port(String server, boolean startTls) {
        if (server.matches(".*:[0-9]+")) {
            return Integer.parseInt(server.substring(server.lastIndexOf(':') + 1));
        }
        return startTls ? 587 : 465;
    }

    /** Empty if there are none, or one is invalid. */
    static List<Certificate> certificates(String pem) {
        try {
            return List.copyOf(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8))));
        } catch (CertificateException _) {
            return List.of();
        }
    }

    private static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches() && !text.matches("\\..*|.*(\\.\\.|\\.@|@\\.).*|.*\\.");
    }

    /** A plus sign is itself, as in ops+muster@example.com. */
    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new SyntaxFailure("write a % in the URL as %25");
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new SyntaxFailure(otherwise);
        }
    }

    /** Without the login. */
    @Override
    public String toString() {
        return "a receiver of email";
    }
}
