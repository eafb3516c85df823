package dev.muster.api.check;

import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.network.Subnet;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the settings that a container or a service has for one network. Pure; each result is the problem. */
public final class AttachmentCheck {
    /** Six octets. The lowest bit of the first would make it the address of a group. */
    private static final Pattern MAC = Pattern.compile("(?i)(?!(00:){5}00)[0-9a-f][02468ace](:[0-9a-f]{2}){5}");

    private static final Pattern LINK = Pattern.compile("/?[a-zA-Z0-9][\\w.-]{0,252}(:[\\w/][\\w./-]{0,252})?");

    /** Docker acts on these driver options, and only stores all others. */
    private static final String ACTING_OPTIONS = "com.docker.network.endpoint.";

    private AttachmentCheck() {}

    static boolean isIpv4(String text) {
        return Subnet.address(text).map(Subnet::text).equals(Optional.of(text));
    }

    /** The form of each setting, whatever the network. */
    public static Optional<String> problem(NetworkAttachmentConfig config) {
        return Stream.of(
                        invalid("--ip", Stream.of(config.getIpv4Address()), AttachmentCheck::isIpv4),
                        invalid(
                                "--ip6",
                                Stream.of(config.getIpv6Address()),
                                text -> Subnet.address6(text).isPresent()),
                        invalid("--mac-address", Stream.of(config.getMacAddress()), MAC.asMatchPredicate()),
                        invalid("--link", config.getLinksList().stream(), LINK.asMatchPredicate()),
                        invalid(
                                "--link-local-ip",
                                config.getLinkLocalAddressesList().stream(),
                                AttachmentCheck::isLinkLocal),
                        config.getDriverOptsMap().keySet().stream()
                                .filter(option -> option.startsWith(ACTING_OPTIONS))
                                .map(option -> "the driver option " + option + " is not supported"))
                .flatMap(problems -> problems)
                .findFirst()
                .map(problem -> "network " + config.getTarget() + ": " + problem);
    }

    private static Stream<String> invalid(String flag, Stream<String> values, Predicate<String> valid) {
        return values.filter(value -> !value.isEmpty() && !valid.test(value))
                .map(value -> "invalid " + flag + " \"" + value + "\"");
    }

    private static boolean isLinkLocal(String text) {
        return (isIpv4(text) || Subnet.address6(text).isPresent())
                && InetAddress.ofLiteral(text).isLinkLocalAddress();
    }

    /**
     * The first setting that is given, and is not one of the allowed flags.
     *
     * @param why follows the flag in the result
     */
    public static Optional<String> except(NetworkAttachmentConfig config, Set<String> allowed, String why) {
        var given = new TreeMap<>(Map.of(
                "--ip",
                !config.getIpv4Address().isEmpty(),
                "--ip6",
                !config.getIpv6Address().isEmpty(),
                "--mac-address",
                !config.getMacAddress().isEmpty(),
                "--link",
                config.getLinksCount() > 0,
                "--link-local-ip",
                config.getLinkLocalAddressesCount() > 0,
                "--gw-priority",
                config.getGatewayPriority() != 0));
        return given.entrySet().stream()
                .filter(flag -> flag.getValue() && !allowed.contains(flag.getKey()))
                .findFirst()
                .map(flag -> "network " + config.getTarget() + ": " + flag.getKey() + " " + why);
    }
}
