package dev.muster.api;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Object ids: 128 random bits as 25 lower-case base-36 characters, zero-padded. Pure. */
public final class Ids {
    /** The length of an id: 36^25 is the first power of 36 above 2^128. */
    public static final int LENGTH = 25;

    private static final int RADIX = 36;
    private static final int BITS = 128;

    private Ids() {}

    /** A new id from the given source. */
    public static String create(RandomGenerator random) {
        var bytes = new byte[BITS / Byte.SIZE];
        random.nextBytes(bytes);
        // Long division. BigInteger would allocate a kilobyte for each id.
        var digits = new char[LENGTH];
        for (int place = LENGTH - 1; place >= 0; place--) {
            int rest = 0;
            for (int i = 0; i < bytes.length; i++) {
                int part = rest << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
                bytes[i] = (byte) (part / RADIX);
                rest = part % RADIX;
            }
            digits[place] = Character.forDigit(rest, RADIX);
        }
        return new String(digits);
    }

    /** Whether the text has the form of an id. */
    public static boolean isId(String text) {
        if (text.length() != LENGTH) {
            return false;
        }
        for (int i = 0; i < LENGTH; i++) {
            char c = text.charAt(i);
            if (!(c >= '0' && c <= '9') && !(c >= 'a' && c <= 'z')) {
                return false;
            }
        }
        return true;
    }

    /** The id of a service's revision: {@code SERVICE.REVISION}. */
    public static String revision(String serviceId, long revision) {
        return serviceId + "." + Long.toUnsignedString(revision);
    }

    /** The revision that a task was made from. */
    public static String revision(Task task) {
        return revision(task.getServiceId(), task.getRevision());
    }

    /**
     * An eight-byte hash (FNV-1a) of an id, for messages that would otherwise consist mostly of ids. Both sides know
     * the ids.
     */
    public static long number(String id) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    /** The SHA-256 of a text as 64 hexadecimal digits, for ids that follow from other values. */
    public static String hash(String text) {
        return HexFormat.of().formatHex(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
