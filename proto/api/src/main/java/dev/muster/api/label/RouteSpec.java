package dev.muster.api.label;

import static dev.muster.api.label.Options.invalid;
import static dev.muster.api.label.Options.isFirst;
import static dev.muster.api.label.Options.number;

import dev.muster.api.Durations;
import dev.muster.api.Ipv6Subnet;
import dev.muster.api.LetterCase;
import dev.muster.api.Route;
import dev.muster.api.RouteSyntax;
import dev.muster.api.Spelling;
import dev.muster.api.Subnet;
import dev.muster.api.SyntaxFailure;
import java.net.IDN;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The grammar of one route: {@code HOST[/PATH][,OPTION=VALUE]…}. Pure. */
public final class RouteSpec {
    private static final int MAX_LENGTH = 4096;
    private static final String SECRET = "secret:";
    private static final List<String> OPTIONS =
            List.of("port", "protocol", "strip", "redirect", "tls", "weight", "sticky", "allow", "users", "timeout");
    private static final Set<String> OPTIONS_OF_REDIRECTS = Set.of("redirect", "tls", "allow", "users", "strip");

    private RouteSpec() {}

    public static Route parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new SyntaxFailure("a route has at most " + MAX_LENGTH + " characters");
        }
        var parts = text.split(",", -1);
        var route = address(parts[0].strip()).setPort(80).setTimeout(Durations.of(Duration.ofMinutes(1)));
        var given = new LinkedHashSet<String>();
        for (int i = 1; i < parts.length; i++) {
            var pair = parts[i].split("=", 2);
            var name = LetterCase.lower(pair[0].strip());
            if (pair.length < 2) {
                throw invalid(
                        "option", parts[i], "write NAME=VALUE; another host needs its own label, muster.route.NAME");
            }
            if (!given.add(name) && !name.equals("allow")) {
                throw new SyntaxFailure("the option " + name + " is given twice");
            }
            set(route, name, pair[1].strip());
        }
        checkTogether(route, given);
        return route.build();
    }

    /** The dashboard's name: one host, with no option but {@code tls}. */
    public static Route dashboard(String text) {
        var route = parse(text);
        if (!text.matches("(?i)[^*/,]+/?(,\\s*tls\\s*=[^,]*)?") || route.getTls() == Route.Tls.OFF) {
            throw invalid("name of the dashboard", text, "write HOST, HOST,tls=internal or HOST,tls=secret:NAME");
        }
        return route;
    }

    /** A subnet or a single address, as {@code address/length}. */
    public static String subnet(String text) {
        var whole = text.contains("/") ? text : text + (text.contains(":") ? "/128" : "/32");
        return Subnet.parse(whole)
                .map(Subnet::toString)
                .or(() -> Ipv6Subnet.parse(whole).map(Ipv6Subnet::toString))
                .orElseThrow(() -> invalid("subnet", text, "write one such as 10.0.0.0/8 or 2001:db8::/32"));
    }

    private static Route.Builder address(String text) {
        int slash = (text + "/").indexOf('/');
        var host = ascii(text.substring(0, slash));
        if (!RouteSyntax.isHost(host)) {
            throw invalid(
                    "host", text, "write a name such as shop.example.com or *.example.com, without scheme or port");
        }
        var path = text.substring(slash).replaceFirst("/\\z", "");
        if (!RouteSyntax.isPath(path)) {
            throw invalid("path", path, "write a prefix such as /api, of up to 253 letters, digits and / . _ ~ -");
        }
        return Route.newBuilder().setHost(host).setPath(path);
    }

    /** The name as clients send it; empty if there is no such form. */
    private static String ascii(String host) {
        // The JDK has IDNA 2003, which turns these into other letters than browsers do.
        if (host.matches("(?s).*[ßẞς\\u200c\\u200d].*")) {
            throw invalid("host", host, "write this name in its ASCII form, which has xn--");
        }
        try {
            return LetterCase.lower(IDN.toASCII(host)).replaceFirst("[.]\\z", "");
        } catch (RuntimeException e) {
            // For a very long name, the JDK throws no more specific type.
            return "";
        }
    }

    private static void set(Route.Builder route, String name, String value) {
        switch (name) {
            case "port" -> route.setPort(number(name, value, 1, 65_535));
            case "protocol" -> setProtocol(route, value);
            case "strip" -> route.setStrip(isFirst(name, value, "true", "false"));
            case "redirect" -> route.setRedirect(redirect(value));
            case "tls" -> setTls(route, value);
            case "weight" -> route.setWeight(number(name, value, 0, 100));
            case "sticky" -> route.setSticky(isFirst(name, value, "true", "false"));
            case "allow" -> route.addAllow(subnet(value));
            case "users" -> route.setUsersSecret(secret(value));
            case "timeout" -> route.setTimeout(Durations.of(Options.duration(name, value, "1s", "24h")));
            default -> {
                var near = Spelling.near(name, OPTIONS);
                throw invalid("option", name, near.isEmpty() ? "known are " + String.join(", ", OPTIONS) : near);
            }
        }
    }

    private static void setProtocol(Route.Builder route, String value) {
        switch (LetterCase.lower(value)) {
            case "http" -> {}
            case "https" -> route.setTaskTls(true);
            case "h2c" -> route.setH2C(true);
            case "h2" -> route.setH2C(true).setTaskTls(true);
            default -> throw invalid("protocol", value, "write http, https, h2c or h2");
        }
    }

    private static void setTls(Route.Builder route, String value) {
        if (value.startsWith(SECRET)) {
            route.setTls(Route.Tls.SECRET).setTlsSecret(secret(value.substring(SECRET.length())));
            return;
        }
        route.setTls(
                switch (LetterCase.lower(value)) {
                    case "auto" -> Route.Tls.AUTO;
                    case "off" -> Route.Tls.OFF;
                    case "internal" -> Route.Tls.INTERNAL;
                    default -> throw invalid("tls", value, "write auto, off, internal or secret:NAME");
                });
    }

    private static void checkTogether(Route.Builder route, Set<String> given) {
        if (route.getStrip() && route.getPath().isEmpty()) {
            throw new SyntaxFailure("strip=true needs a path, as in " + route.getHost() + "/api");
        }
        if (route.getRedirect().equals(route.getHost()) && !route.getStrip()) {
            throw new SyntaxFailure(route.getHost() + " would redirect to itself");
        }
        for (var name : given) {
            if (given.contains("redirect") && !OPTIONS_OF_REDIRECTS.contains(name)) {
                throw new SyntaxFailure("a redirect reaches no task: remove the option " + name);
            }
        }
    }

    private static String redirect(String value) {
        var target = ascii(value);
        if (!RouteSyntax.isRedirect(target)) {
            throw invalid("redirect", value, "write a host such as shop.example.com, without scheme or path");
        }
        return target;
    }

    private static String secret(String name) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}")) {
            throw invalid("secret", name, "write the name of a secret");
        }
        return name;
    }
}
