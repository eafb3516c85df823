package dev.muster.net.dns;

import dev.muster.net.plan.Ipv4;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the names of reverse lookups, in lower case (RFC 1035, RFC 3596). Each result is empty for any other name. */
final class ReverseNames {
    private static final String IPV4 = ".in-addr.arpa";
    private static final String IPV6 = ".ip6.arpa";
    private static final Pattern DIGITS = Pattern.compile("[0-9a-f](\\.[0-9a-f]){31}");

    private ReverseNames() {}

    static Optional<Ipv4> ipv4(String name) {
        try {
            return before(name, IPV4).map(octets -> Ipv4.parse(String.join(".", reversed(octets))));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static Optional<byte[]> ipv6(String name) {
        return before(name, IPV6)
                .filter(DIGITS.asMatchPredicate())
                .map(digits -> HexFormat.of().parseHex(String.join("", reversed(digits))));
    }

    private static Optional<String> before(String name, String ending) {
        return name.endsWith(ending)
                ? Optional.of(name.substring(0, name.length() - ending.length()))
                : Optional.empty();
    }

    private static List<String> reversed(String labels) {
        return List.of(labels.split("\\.", -1)).reversed();
    }
}
