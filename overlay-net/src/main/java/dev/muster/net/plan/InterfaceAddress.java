package dev.muster.net.plan;

import dev.muster.api.network.Subnet;

/** An IPv4 address of an interface, and the length of its network's prefix: {@code 10.0.1.5/24}. */
public record InterfaceAddress(Ipv4 address, int prefixLength) {
    public InterfaceAddress {
        if (prefixLength < 1 || prefixLength > 32) {
            throw new IllegalArgumentException("prefix length " + prefixLength + " of " + address + " is not in 1-32");
        }
    }

    /**
     * Reads {@code 10.0.1.5/24}.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static InterfaceAddress parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException("\"" + text + "\" has no prefix length");
        }
        int length;
        try {
            length = Integer.parseInt(text.substring(slash + 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + text + "\" has no valid prefix length", e);
        }
        return new InterfaceAddress(Ipv4.parse(text.substring(0, slash)), length);
    }

    public static InterfaceAddress host(Ipv4 address) {
        return new InterfaceAddress(address, 32);
    }

    /** The network that the interface is in. */
    public Subnet subnet() {
        return new Subnet(address.number(), prefixLength);
    }

    public boolean contains(Ipv4 other) {
        return subnet().contains(other.number());
    }

    @Override
    public String toString() {
        return address + "/" + prefixLength;
    }
}
