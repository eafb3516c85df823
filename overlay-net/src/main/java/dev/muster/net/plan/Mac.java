package dev.muster.net.plan;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A hardware address. Unless a user chooses one, it is derived from the interface's IPv4 address, so it needs no lookup.
 */
public record Mac(long bits) {
    private static final int LENGTH = 6;

    /** 02 means "locally administered" (IEEE 802), and 42 is Docker's choice. */
    private static final long DERIVED = 0x0242L << Integer.SIZE;

    public Mac(Ipv4 address) {
        this(DERIVED | address.number());
    }

    /** The address in the form {@code 02:42:0a:00:01:05}, or the derived one if the text is empty. */
    public static Mac chosen(String text, Ipv4 address) {
        return text.isEmpty() ? new Mac(address) : new Mac(HexFormat.fromHexDigitsToLong(text.replace(":", "")));
    }

    /** The address from which this one is derived. */
    public Ipv4 address() {
        return Ipv4.of(bits);
    }

    public byte[] octets() {
        return Arrays.copyOfRange(
                ByteBuffer.allocate(Long.BYTES).putLong(bits).array(), Long.BYTES - LENGTH, Long.BYTES);
    }

    /** Whether a hardware address is derived from an IPv4 address. */
    public static boolean isOurs(byte[] octets) {
        return octets.length == LENGTH && octets[0] == 0x02 && octets[1] == 0x42;
    }

    public static Mac of(byte[] octets) {
        if (!isOurs(octets)) {
            throw new IllegalArgumentException("not a hardware address derived from IPv4");
        }
        return new Mac(Ipv4.of(new byte[] {octets[2], octets[3], octets[4], octets[5]}));
    }

    @Override
    public String toString() {
        return HexFormat.ofDelimiter(":").formatHex(octets());
    }
}
