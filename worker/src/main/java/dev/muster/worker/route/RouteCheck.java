package dev.muster.worker.route;

import dev.muster.api.ProxySettings;
import dev.muster.api.Route;
import dev.muster.api.VirtualHost;
import dev.muster.api.network.RouteSyntax;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks every text of the assignments before it reaches HAProxy. No message repeats such a text. Pure. */
final class RouteCheck {
    /** The shares of one route must fit into one of HAProxy's buffers. */
    private static final int MAX_SHARES = 100;

    private static final Pattern THUMBPRINT = Pattern.compile("[A-Za-z0-9_-]{0,128}");
    private static final Pattern CERTIFICATE = block("CERTIFICATE");
    private static final Pattern KEY = block("(?:RSA |EC )?PRIVATE KEY");

    private RouteCheck() {}

    static boolean isValid(ProxySettings settings) {
        return isPort(settings.getHttpPort())
                && isPort(settings.getHttpsPort())
                && settings.getHttpPort() != settings.getHttpsPort()
                && settings.getTrustedProxiesList().stream().allMatch(RouteSyntax::isSubnet)
                && settings.getProxyProtocolList().stream().allMatch(RouteSyntax::isSubnet)
                && RouteSyntax.isHeaderLimit(settings.getMaxHeaderBytes())
                && THUMBPRINT.matcher(settings.getAcmeThumbprint()).matches();
    }

    static Optional<String> problem(VirtualHost host) {
        if (!RouteSyntax.isHost(host.getName())) {
            return Optional.of("its name is not valid");
        }
        if (!host.getChainPem().isEmpty()
                && !(CERTIFICATE.matcher(host.getChainPem()).find()
                        && KEY.matcher(host.getKeyPem()).find())) {
            return Optional.of("its certificate and key must be PEM, without a password");
        }
        var shares = new HashMap<String, Integer>();
        for (var route : host.getRoutesList()) {
            var invalid = invalidPart(route);
            if (!invalid.isEmpty()) {
                return Optional.of("one of its routes has an invalid " + invalid);
            }
            if (shares.merge(route.getPath(), 1, Integer::sum) > MAX_SHARES) {
                return Optional.of("more than " + MAX_SHARES + " services share one of its routes");
            }
        }
        return Optional.empty();
    }

    private static String invalidPart(Route route) {
        if (!RouteSyntax.isPath(route.getPath())) {
            return "path";
        }
        if (route.getRedirect().isEmpty() ? !isPort(route.getPort()) : !RouteSyntax.isRedirect(route.getRedirect())) {
            return "target";
        }
        if (!route.getAllowList().stream().allMatch(RouteSyntax::isSubnet)) {
            return "subnet";
        }
        if (!route.getUsersMap().keySet().stream().allMatch(RouteSyntax::isUser)
                || !route.getUsersMap().values().stream().allMatch(RouteSyntax::isPasswordHash)) {
            return "user or password hash";
        }
        long seconds = route.getTimeout().getSeconds();
        if (seconds < 0 || seconds > Duration.ofDays(1).toSeconds()) {
            return "timeout";
        }
        return route.getWeight() < 0 || route.getWeight() > 100 ? "weight" : "";
    }

    private static boolean isPort(int port) {
        return port >= 1 && port <= 65_535;
    }

    /** Only the blocks of chain and key. On HAProxy's socket, the text after an empty line would be a command. */
    static String pem(VirtualHost host) {
        return Stream.concat(
                        CERTIFICATE.matcher(host.getChainPem()).results(),
                        KEY.matcher(host.getKeyPem()).results().limit(1))
                .flatMap(block -> block.group().lines())
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Pattern block(String type) {
        return Pattern.compile("-----BEGIN (" + type + ")-----[A-Za-z0-9+/=\\s]++-----END \\1-----");
    }
}
