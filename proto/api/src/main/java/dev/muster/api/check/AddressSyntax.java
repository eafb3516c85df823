package dev.muster.api.check;

import dev.muster.api.AddressSpec;
import dev.muster.api.network.Subnet;
import dev.muster.api.text.ShownText;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for a floating address. Managers check what users send, and nodes what managers send. Pure. */
public final class AddressSyntax {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9_.-]{0,61}[a-z0-9])?");
    private static final Pattern HOOK = Pattern.compile("(/[A-Za-z0-9_.+@-]{1,100}){1,16}");
    private static final int MAX_CONSTRAINTS = 10;

    private AddressSyntax() {}

    /** The spec with its addresses in their usual spelling and order. Throws {@link SpecFailure}. */
    public static AddressSpec normal(AddressSpec spec) {
        if (!NAME.matcher(spec.getName()).matches() || literal(spec.getName()).isPresent()) {
            throw SpecFailure.invalid(
                    "'" + ShownText.line(spec.getName()) + "' is not a valid name for a floating address:"
                            + " use up to 63 lower-case letters, digits, dots, hyphens and underscores, such as web");
        }
        var addresses = spec.getAddressesList().stream()
                .limit(3)
                .map(AddressSyntax::normal)
                .sorted(Comparator.comparing(AddressSyntax::isIpv6))
                .toList();
        if (addresses.stream().map(AddressSyntax::isIpv6).distinct().count() < addresses.size()) {
            throw SpecFailure.invalid(
                    "a floating address has at most one IPv4 and one IPv6 address: create another one for the others");
        }
        if (addresses.isEmpty() && spec.getHook().isEmpty()) {
            throw SpecFailure.invalid("a floating address needs an IP address, a hook, or both");
        }
        if (!spec.getHook().isEmpty() && !HOOK.matcher(spec.getHook()).matches()) {
            throw SpecFailure.invalid(
                    "the hook must be the absolute path of a program, without arguments, spaces or special"
                            + " characters, such as /usr/local/bin/assign-ip");
        }
        if (spec.getConstraintsCount() > MAX_CONSTRAINTS) {
            throw SpecFailure.invalid("a floating address has at most " + MAX_CONSTRAINTS + " constraints");
        }
        spec.getConstraintsList().forEach(ConstraintSyntax::check);
        return spec.toBuilder().clearAddresses().addAllAddresses(addresses).build();
    }

    private static String normal(String text) {
        var address = literal(text)
                .orElseThrow(() -> SpecFailure.invalid("'" + ShownText.line(text) + "' is not an IP address"
                        + (text.contains("/") ? ": leave out the prefix length" : "")));
        if (address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isMulticastAddress()) {
            throw SpecFailure.invalid(
                    text + " cannot be a floating address: choose one that clients can reach through a router");
        }
        return text(address);
    }

    /** Empty unless the text is an address in a spelling that all programs read alike. */
    public static Optional<InetAddress> literal(String text) {
        boolean valid = isIpv6(text)
                ? Subnet.address6(text).isPresent()
                : Subnet.address(text).map(Subnet::text).equals(Optional.of(text));
        return valid ? Optional.of(InetAddress.ofLiteral(text)) : Optional.empty();
    }

    /** The shortest spelling. */
    public static String text(InetAddress address) {
        return address instanceof Inet4Address
                ? address.getHostAddress()
                : Subnet.text(new BigInteger(1, address.getAddress()));
    }

    public static boolean isIpv6(String address) {
        return address.contains(":");
    }
}
