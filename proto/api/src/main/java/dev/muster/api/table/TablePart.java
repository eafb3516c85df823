package dev.muster.api.table;

import com.google.protobuf.ByteString;
import dev.muster.api.Assignment;
import dev.muster.api.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive rows of a network's table. Only the keys determine where a part begins. So equal rows give equal parts on
 * both sides, and adding, removing or changing a row leaves nearly all parts unchanged. Immutable and thread-safe.
 */
public final class TablePart {
    /** Peers first, then endpoints, then services; each sorted by the id of its node, task or service. */
    public static final Comparator<Assignment> ORDER = Comparator.<Assignment>comparingInt(
                    row -> row.getItemCase().getNumber())
            .thenComparing(TablePart::id);

    /** The bytes of SHA-256 that are used. 128 bits make it infeasible to find other rows with the same digest. */
    public static final int DIGEST_BYTES = 16;

    /**
     * A key begins a part if its hash begins with this many zero bits, which is one key in 64. For a table with 50,000
     * rows an agent then sends 13 kB, and receives 20 kB for each row that differs.
     */
    private static final int ZEROS = 6;

    /** Spreads the hashes of ids that differ little: 2^32 divided by the golden ratio. */
    private static final int SPREAD = 0x9E3779B9;

    private final List<Assignment> rows;
    private volatile @Nullable ByteString digest;

    private TablePart(List<Assignment> rows) {
        this.rows = rows;
    }

    /**
     * All parts of a table, in order.
     *
     * @param rows in their {@link #ORDER}
     */
    public static List<TablePart> cut(Iterable<Assignment> rows) {
        var parts = new ArrayList<TablePart>();
        var part = new ArrayList<Assignment>();
        for (var row : rows) {
            if (!part.isEmpty() && begins(row)) {
                parts.add(new TablePart(List.copyOf(part)));
                part.clear();
            }
            part.add(row);
        }
        if (!part.isEmpty()) {
            parts.add(new TablePart(List.copyOf(part)));
        }
        return parts;
    }

    private static boolean begins(Assignment row) {
        return Integer.numberOfLeadingZeros(id(row).hashCode() * SPREAD) >= ZEROS;
    }

    private static String id(Assignment row) {
        return switch (row.getItemCase()) {
            case PEER -> row.getPeer().getNodeId();
            case ENDPOINT -> row.getEndpoint().getTaskId();
            case SERVICE -> row.getService().getServiceId();
            case TASK,
                    REVISION,
                    SECRET,
                    CONFIG,
                    NETWORK,
                    LOGIN,
                    STORAGE_WORK,
                    CSI_WORK,
                    PROXY,
                    VIRTUAL_HOST,
                    SHARED_IMAGE,
                    LEASE,
                    ITEM_NOT_SET ->
                throw new IllegalArgumentException("no row of a network's table: " + row.getItemCase());
        };
    }

    public List<Assignment> rows() {
        return rows;
    }

    /** The digest of the rows' content. */
    public ByteString digest() {
        var known = digest;
        if (known == null) {
            var sha256 = Digests.sha256();
            for (var row : rows) {
                var bytes = row.toByteArray();
                sha256.update(
                        ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
                sha256.update(bytes);
            }
            known = shortened(sha256);
            digest = known;
        }
        return known;
    }

    /** The digests of these parts, concatenated. */
    public static ByteString digests(Collection<TablePart> parts) {
        var all = ByteBuffer.allocate(parts.size() * DIGEST_BYTES);
        parts.forEach(part -> part.digest().copyTo(all));
        return ByteString.copyFrom(all.flip());
    }

    /** The digest of a whole table, from the digests of its parts. */
    public static ByteString digest(ByteString digests) {
        var sha256 = Digests.sha256();
        sha256.update(digests.asReadOnlyByteBuffer());
        return shortened(sha256);
    }

    private static ByteString shortened(MessageDigest sha256) {
        return ByteString.copyFrom(sha256.digest(), 0, DIGEST_BYTES);
    }
}
