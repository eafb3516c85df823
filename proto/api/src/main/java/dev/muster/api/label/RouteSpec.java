package dev.muster.api.label;

import static dev.muster.api.label.ValueType.invalid;

import dev.muster.api.Durations;
import dev.muster.api.Route;
import dev.muster.api.network.RouteSyntax;
import dev.muster.api.network.Subnet;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import java.net.IDN;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The grammar of one route: {@code HOST[/PATH][,OPTION=VALUE]…}. Pure. */
public final class RouteSpec {
    private static final int MAX_LENGTH = 4096;
    private static final String SECRET = "secret:";
    private static final String SECRET_NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    private static final Option<Integer> PORT =
            new Option<>("port", "Port", ValueType.number(1, 65_535), "80", "The port on which the tasks listen");
    private static final Option<String> PROTOCOL = new Option<>(
                    "protocol",
                    "Protocol",
                    ValueType.choice("http", "https", "h2c", "h2"),
                    "http",
                    "The protocol of the tasks")
            .rarelyUsed();
    private static final Option<Boolean> STRIP =
            new Option<>("strip", "Strip the path", ValueType.BOOLEAN, "false", "Remove the path prefix").rarelyUsed();
    private static final Option<String> REDIRECT = new Option<>(
                    "redirect",
                    "Redirect to",
                    ValueType.of("a host name, without scheme or path", text -> Optional.of(ascii(text)))
                            .where(RouteSyntax::isRedirect),
                    "",
                    "Redirect to this host")
            .rarelyUsed();
    private static final Option<String> TLS = new Option<>(
            "tls",
            "TLS",
            ValueType.text("auto, off, internal or secret:NAME", "(?i:auto|off|internal)|" + SECRET + SECRET_NAME)
                    .suggesting("auto", "internal", "off", SECRET),
            "auto",
            "The source of the certificate");
    private static final Option<Integer> WEIGHT = new Option<>(
                    "weight", "Weight", ValueType.number(0, 100), "", "The share in a route of several services")
            .rarelyUsed();
    private static final Option<Boolean> STICKY = new Option<>(
                    "sticky", "Sticky sessions", ValueType.BOOLEAN, "false", "Keep each client on one task")
            .rarelyUsed();
    private static final Option<String> ALLOW = new Option<>(
                    "allow",
                    "Allowed networks",
                    ValueType.of("a subnet", text -> Optional.of(subnet(text))),
                    "",
                    "Reject other clients (repeatable)")
            .repeatable();
    private static final Option<String> USERS = new Option<>(
            "users",
            "Secret with users",
            ValueType.text("the name of a secret", SECRET_NAME),
            "",
            "Require a password");
    private static final Option<Duration> TIMEOUT = new Option<>(
                    "timeout", "Timeout", ValueType.duration("1s", "24h"), "60s", "How long a task may stay silent")
            .rarelyUsed();

    static final ValueType<Route> TYPE = new ValueType<>(
            "HOST[/PATH],OPTION=VALUE,…",
            List.of(PORT, PROTOCOL, STRIP, REDIRECT, TLS, WEIGHT, STICKY, ALLOW, USERS, TIMEOUT),
            text -> Optional.of(parse(text)));

    private static final Set<String> OPTIONS_OF_REDIRECTS = Set.of("redirect", "tls", "allow", "users", "strip");

    private RouteSpec() {}

    public static Route parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new SyntaxFailure("a route can have at most " + MAX_LENGTH + " characters");
        }
        var parts = List.of(text.split(",", -1));
        var route = address(parts.getFirst().strip());
        for (var part : parts.subList(1, parts.size())) {
            if (!part.contains("=")) {
                throw invalid("option", part, "use NAME=VALUE; another host needs its own label, muster.route.NAME");
            }
        }
        var options = new Options(parts.subList(1, parts.size()), TYPE.options());
        route.setPort(options.get(PORT))
                .setH2C(options.get(PROTOCOL).startsWith("h2"))
                .setTaskTls(Set.of("https", "h2").contains(options.get(PROTOCOL)))
                .setStrip(options.get(STRIP))
                .setSticky(options.get(STICKY))
                .addAllAllow(options.all(ALLOW))
                .setTimeout(Durations.of(options.get(TIMEOUT)));
        options.find(REDIRECT).ifPresent(route::setRedirect);
        options.find(WEIGHT).ifPresent(route::setWeight);
        options.find(USERS).ifPresent(route::setUsersSecret);
        var tls = options.get(TLS);
        if (tls.startsWith(SECRET)) {
            route.setTls(Route.Tls.SECRET).setTlsSecret(tls.substring(SECRET.length()));
        } else {
            route.setTls(Route.Tls.valueOf(LetterCase.upper(tls)));
        }
        checkTogether(route, options.names());
        return route.build();
    }

    /** The dashboard's name: one host, with no option but {@code tls}. */
    public static Route dashboard(String text) {
        var route = parse(text);
        if (!text.matches("(?i)[^*/,]+/?(,\\s*tls\\s*=[^,]*)?") || route.getTls() == Route.Tls.OFF) {
            throw invalid("name of the dashboard", text, "use HOST, HOST,tls=internal or HOST,tls=secret:NAME");
        }
        return route;
    }

    /** A subnet or a single address, as {@code address/length}. */
    public static String subnet(String text) {
        var whole = text.contains("/") ? text : text + (text.contains(":") ? "/128" : "/32");
        return Subnet.parse(whole)
                .or(() -> Subnet.parse6(whole))
                .map(Subnet::toString)
                .orElseThrow(() -> invalid("subnet", text, "use a subnet such as 10.0.0.0/8 or 2001:db8::/32"));
    }

    private static Route.Builder address(String text) {
        int slash = (text + "/").indexOf('/');
        var host = ascii(text.substring(0, slash));
        if (!RouteSyntax.isHost(host)) {
            throw invalid("host", text, "use a name such as shop.example.com or *.example.com, without scheme or port");
        }
        var path = text.substring(slash).replaceFirst("/\\z", "");
        if (!RouteSyntax.isPath(path)) {
            throw invalid("path", path, "use a prefix such as /api, of up to 253 letters, digits and / . _ ~ -");
        }
        return Route.newBuilder().setHost(host).setPath(path);
    }

    /** The name as clients send it; empty if there is no such form. */
    private static String ascii(String host) {
        // The JDK has IDNA 2003, which turns these into other letters than browsers do.
        if (host.matches("(?s).*[ßẞς\\u200c\\u200d].*")) {
            throw invalid("host", host, "use this name in its ASCII form, which starts with xn--");
        }
        try {
            return LetterCase.lower(IDN.toASCII(host)).replaceFirst("[.]\\z", "");
        } catch (RuntimeException e) {
            // For a very long name, the JDK throws no more specific type.
            return "";
        }
    }

    private static void checkTogether(Route.Builder route, List<String> given) {
        if (route.getStrip() && route.getPath().isEmpty()) {
            throw new SyntaxFailure("strip=true needs a path, as in " + route.getHost() + "/api");
        }
        if (route.getRedirect().equals(route.getHost()) && !route.getStrip()) {
            throw new SyntaxFailure(route.getHost() + " would redirect to itself");
        }
        for (var name : given) {
            if (given.contains("redirect") && !OPTIONS_OF_REDIRECTS.contains(name)) {
                throw new SyntaxFailure("a redirect does not reach any task: remove the option " + name);
            }
        }
    }
}
