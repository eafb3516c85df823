package dev.muster.manager.consensus.raft.ratis;

import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;

/**
 * Makes Ratis connect to a member at another address than the group has for it. Ratis has no call that replaces an
 * entry of its map of peers, so this class reaches into the map. Any thread.
 *
 * <p>Fault of Ratis 3.3.0: a member keeps its first address. A change of the group that only changes an address is
 * ignored, and connections are made to the first address even after the member was removed and added again.
 *
 * <p>It can go when Ratis lets a caller replace the address of a peer without a commit, so that
 * {@code ManagerMovesTest} passes without it.
 */
public final class PeerAddresses {
    private final RaftServer.Division division;
    private final PeerProxyMap<?> proxies;
    private final Supplier<Map<String, String>> moved;

    /** @param moved HOST:PORT of the members that may not be at their first address, by their ids */
    public PeerAddresses(RaftServer.Division division, Supplier<Map<String, String>> moved) {
        this.division = division;
        this.proxies = ((RaftServerRpcWithProxy<?, ?>) division.getRaftServer().getServerRpc()).getProxies();
        this.moved = moved;
    }

    /**
     * Gives Ratis the current addresses, and closes the connections to old ones. Call it before the server starts, after
     * a move, and now and then: a change of the group during a reconnect can bring a first address back.
     */
    public void update() {
        // Closing may take seconds, so it is done outside of the lock.
        try (var outdated = spareMap()) {
            replaceOutdated(entries(outdated));
        }
    }

    private synchronized void replaceOutdated(Map<RaftPeerId, Object> outdated) {
        var addresses = new HashMap<RaftPeerId, String>();
        division.getRaftConf().getCurrentPeers().forEach(peer -> addresses.put(peer.getId(), peer.getAddress()));
        moved.get().forEach((member, address) -> addresses.put(RaftPeerId.valueOf(member), address));
        addresses.remove(division.getId());
        var entries = entries(proxies);
        addresses.forEach((id, address) -> {
            var entry = entries.get(id);
            if (entry == null || !address.equals(((RaftPeer) read(entry, "peer")).getAddress())) {
                var old = entries.put(id, closedEntry(id, address));
                // Replaces the closed entry with one that connects to the same address.
                proxies.resetProxy(id);
                if (old != null) {
                    outdated.put(id, old);
                }
            }
        });
    }

    /** A call that meets this entry fails like one that meets any reconnect, and is repeated. */
    private static Object closedEntry(RaftPeerId id, String address) {
        try (var spare = spareMap()) {
            spare.addRaftPeers(
                    RaftPeer.newBuilder().setId(id).setAddress(address).build());
            return Objects.requireNonNull(entries(spare).get(id));
        }
    }

    /** Only a map can make and close entries. This one never connects. */
    private static PeerProxyMap<Closeable> spareMap() {
        return new PeerProxyMap<>("moved", _ -> () -> {});
    }

    @SuppressWarnings("unchecked") // The class of the entries is private.
    private static Map<RaftPeerId, Object> entries(PeerProxyMap<?> map) {
        return (Map<RaftPeerId, Object>) read(map, "peers");
    }

    private static Object read(Object owner, String name) {
        try {
            var field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis keeps its peers in another way", e);
        }
    }
}
