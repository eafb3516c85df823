package dev.muster.cli.host;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.host.HostFacts.Address;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Chooses which of its addresses a host gives to other nodes. Pure.
 *
 * @param given an IPv4 address, a subnet or the name of an interface; empty for the address that leads to the manager
 */
record AdvertiseAddress(String given) {

    private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final String SUBNET = BYTE + "(\\." + BYTE + "){3}(/(3[0-2]|[12]?[0-9]))?";

    AdvertiseAddress {
        if (!given.isEmpty() && !given.matches(SUBNET + "|[a-zA-Z][\\w.-]*")) {
            throw new CommandFailure("invalid --advertise-addr \"" + given
                    + "\": expected an IPv4 address, a subnet such as 10.0.0.0/24, or the name of an interface");
        }
    }

    String of(HostFacts host) {
        if (host.addresses().isEmpty()) {
            throw new CommandFailure("it has no IPv4 address, or the 'ip' command (package iproute2) is missing");
        }
        if (given.isEmpty()) {
            return host.source().orElseThrow(() -> new CommandFailure("it has no route to the manager's address"));
        }
        List<Address> matching = host.addresses().stream().filter(this::matches).toList();
        if (matching.size() != 1) {
            throw new CommandFailure("--advertise-addr " + given + " must match one of its addresses: "
                    + host.addresses().stream().map(Address::toString).collect(Collectors.joining(", ")));
        }
        return matching.getFirst().ip();
    }

    private boolean matches(Address address) {
        if (!given.matches(SUBNET)) {
            return address.link().equals(given);
        }
        String[] parts = given.split("/", -1);
        int hostBits = parts.length == 1 ? 0 : Integer.SIZE - Integer.parseInt(parts[1]);
        return (number(parts[0]) ^ number(address.ip())) >> hostBits == 0;
    }

    private static long number(String ip) {
        return Integer.toUnsignedLong(
                ByteBuffer.wrap(Inet4Address.ofLiteral(ip).getAddress()).getInt());
    }
}
