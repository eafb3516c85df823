package dev.muster.blob;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Tickets show a worker that the leader has sent the caller. The worker draws a key for each layer that it serves, and
 * tells only the leader. So a ticket is good for one node and one layer, as long as the worker keeps it. Pure.
 */
public final class BlobTickets {
    public static final int KEY_BYTES = 32;
    private static final String ALGORITHM = "HmacSHA256";

    private BlobTickets() {}

    public static ByteString issue(ByteString key, String nodeId) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.toByteArray(), ALGORITHM));
            return ByteString.copyFrom(mac.doFinal(nodeId.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    public static boolean isValid(ByteString ticket, ByteString key, String nodeId) {
        return MessageDigest.isEqual(issue(key, nodeId).toByteArray(), ticket.toByteArray());
    }
}
