package dev.muster.net.lb;

/** nftables refused a transaction; nothing of it is in force. */
public final class NftablesException extends RuntimeException {
    /** Longer error texts are cut: they repeat the transaction. */
    private static final int MAX_MESSAGE = 2000;

    public NftablesException(String message) {
        super(message);
    }

    /** Keeps the first error and the command that it quotes. The other errors mostly follow from it. */
    static NftablesException of(String errors) {
        var first = String.join(
                ": ", errors.strip().lines().limit(2).map(String::strip).toList());
        if (first.length() > MAX_MESSAGE) {
            first = first.substring(0, MAX_MESSAGE) + "…";
        }
        return new NftablesException("nftables: " + (first.isEmpty() ? "failed without a reason" : first));
    }
}
