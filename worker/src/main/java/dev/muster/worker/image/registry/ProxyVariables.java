package dev.muster.worker.image.registry;

import dev.muster.api.text.LetterCase;
import dev.muster.dial.HttpProxy;
import dev.muster.worker.image.ImageFailure;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The proxies in HTTP_PROXY, HTTPS_PROXY and NO_PROXY, interpreted as Go programs such as Docker and containerd do. The
 * variables' names may be in lower case. The loopback interface is never behind a proxy. NO_PROXY is "*" or lists hosts
 * (including their subdomains), ".domain" (subdomains only), addresses, and networks such as "10.0.0.0/8", each with an
 * optional port. Immutable.
 */
final class ProxyVariables {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final Map<String, ProxyAddress> byScheme;
    private final List<Predicate<Target>> direct;

    /** The destination of a request. {@code address} is present if the host is an IP address. */
    private record Target(String host, int port, Optional<InetAddress> address) {}

    /**
     * One proxy.
     *
     * @param host empty if the variable names no usable proxy
     * @param login "user:password", or ""
     */
    record ProxyAddress(String variable, String host, int port, String login) {
        HttpProxy proxy() {
            return new HttpProxy(InetSocketAddress.createUnresolved(host, port), login);
        }

        @Override
        public String toString() {
            return host + ":" + port + " of " + variable;
        }
    }

    private ProxyVariables(Map<String, ProxyAddress> byScheme, List<Predicate<Target>> direct) {
        this.byScheme = Map.copyOf(byScheme);
        this.direct = List.copyOf(direct);
    }

    /** Empty if the variables name no proxy. */
    static Optional<ProxyVariables> of(Map<String, String> environment) {
        Map<String, ProxyAddress> byScheme = new HashMap<>();
        for (String scheme : List.of("http", "https")) {
            String upper = LetterCase.upper(scheme) + "_PROXY";
            for (String name : List.of(upper, LetterCase.lower(upper))) {
                String value = environment.getOrDefault(name, "").strip();
                if (!value.isEmpty() && !byScheme.containsKey(scheme)) {
                    byScheme.put(scheme, proxy(name, value));
                }
            }
        }
        String without = environment.getOrDefault("NO_PROXY", "");
        List<Predicate<Target>> direct = new ArrayList<>();
        for (String each : (without.isEmpty() ? environment.getOrDefault("no_proxy", "") : without).split(",", -1)) {
            exception(LetterCase.lower(each.strip())).ifPresent(direct::add);
        }
        return byScheme.isEmpty() ? Optional.empty() : Optional.of(new ProxyVariables(byScheme, direct));
    }

    private static ProxyAddress proxy(String variable, String value) {
        URI uri;
        try {
            uri = URI.create(value.contains("://") ? value : "http://" + value);
        } catch (IllegalArgumentException e) {
            return new ProxyAddress(variable, "", 0, "");
        }
        if (!"http".equalsIgnoreCase(uri.getScheme()) || uri.getHost() == null) {
            return new ProxyAddress(variable, "", 0, "");
        }
        return new ProxyAddress(
                variable,
                uri.getHost(),
                uri.getPort() < 0 ? HTTP_PORT : uri.getPort(),
                uri.getUserInfo() == null ? "" : uri.getUserInfo());
    }

    private static Optional<Predicate<Target>> exception(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (text.equals("*")) {
            return Optional.of(target -> true);
        }
        int slash = text.indexOf('/');
        if (slash > 0) {
            return network(text.substring(0, slash), text.substring(slash + 1));
        }
        int colon = text.lastIndexOf(':');
        boolean withPort = colon >= 0 && (text.indexOf(':') == colon || text.charAt(colon - 1) == ']');
        String port = withPort ? text.substring(colon + 1) : "";
        String host = withPort ? text.substring(0, colon) : text;
        Predicate<Target> samePort = target -> port.isEmpty() || port.equals(Integer.toString(target.port()));
        if (host.isEmpty()) {
            return Optional.empty();
        }
        Optional<InetAddress> address = address(host);
        if (address.isPresent()) {
            return Optional.of(samePort.and(target -> target.address().equals(address)));
        }
        String bare = host.startsWith("*.") ? host.substring(1) : host;
        String suffix = bare.startsWith(".") ? bare : "." + bare;
        return Optional.of(samePort.and(
                target -> target.host().endsWith(suffix) || target.host().equals(bare)));
    }

    private static Optional<Predicate<Target>> network(String base, String length) {
        Optional<InetAddress> network = address(base);
        if (network.isEmpty() || !length.matches("\\d{1,3}")) {
            return Optional.empty();
        }
        int bits = Integer.parseInt(length);
        return Optional.of(target -> target.address()
                .filter(each -> within(each.getAddress(), network.get().getAddress(), bits))
                .isPresent());
    }

    private static boolean within(byte[] address, byte[] network, int bits) {
        if (address.length != network.length || bits > address.length * Byte.SIZE) {
            return false;
        }
        for (int bit = 0; bit < bits; bit++) {
            int mask = 0x80 >> (bit % Byte.SIZE);
            if (((address[bit / Byte.SIZE] ^ network[bit / Byte.SIZE]) & mask) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Parses an IP address; host names are not resolved. */
    private static Optional<InetAddress> address(String host) {
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        try {
            return Optional.of(InetAddress.ofLiteral(bare));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The proxy for a URI. Throws {@link ImageFailure} of kind CONFIGURATION if it cannot be used. */
    Optional<ProxyAddress> to(URI uri) {
        String scheme = LetterCase.lower(uri.getScheme());
        ProxyAddress proxy = byScheme.get(scheme);
        if (proxy == null || uri.getHost() == null) {
            return Optional.empty();
        }
        String host = LetterCase.lower(uri.getHost());
        int port = uri.getPort() >= 0 ? uri.getPort() : scheme.equals("https") ? HTTPS_PORT : HTTP_PORT;
        Target target = new Target(host, port, address(host));
        boolean local = host.equals("localhost")
                || target.address().filter(InetAddress::isLoopbackAddress).isPresent();
        if (local || direct.stream().anyMatch(each -> each.test(target))) {
            return Optional.empty();
        }
        if (proxy.host().isEmpty()) {
            throw new ImageFailure(
                    ImageFailure.Kind.CONFIGURATION,
                    "connections to " + host + " use a proxy, but " + proxy.variable()
                            + " is not a usable proxy address: write it as http://HOST:PORT, or"
                            + " http://USER:PASSWORD@HOST:PORT. HTTPS and SOCKS proxies are not supported");
        }
        return Optional.of(proxy);
    }
}
