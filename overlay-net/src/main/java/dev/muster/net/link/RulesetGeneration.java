package dev.muster.net.link;

import java.nio.ByteBuffer;

/**
 * Tells whether another program has changed the nftables rules of a namespace. The kernel counts all changes, so the
 * check is very cheap, no matter how many rules there are. Not thread-safe: the owner of the rules calls it.
 */
public final class RulesetGeneration implements AutoCloseable {
    /** NFNL_SUBSYS_NFTABLES and NFT_MSG_GETGEN. */
    private static final int GET = 10 << 8 | 16;

    private static final int NFGENMSG = 4;
    private static final int NFTA_GEN_ID = 1;

    private final NetlinkSocket socket;
    private int known;

    private RulesetGeneration(NetlinkSocket socket) {
        this.socket = socket;
        this.known = current();
    }

    /** Opens it in the namespace of the calling thread. */
    public static RulesetGeneration open() {
        return new RulesetGeneration(NetlinkSocket.openNetfilter());
    }

    /** Whether the rules have changed since the last {@link #markSeen}. */
    public boolean changed() {
        return current() != known;
    }

    /** Records the current rules as the expected ones. */
    public void markSeen() {
        known = current();
    }

    private int current() {
        var reply = socket.ask(new NetlinkRequest("count changes of rules", GET, 0).netfilter(), NFGENMSG);
        return reply.bytes(NFTA_GEN_ID).map(id -> ByteBuffer.wrap(id).getInt()).orElse(0);
    }

    @Override
    public void close() {
        socket.close();
    }
}
