package dev.muster.manager.state.index;

import dev.muster.manager.state.collection.PersistentMap;

/**
 * The addresses of a network that are in use: virtual ones of services, those of nodes, and those of tasks that have
 * not ended. Immutable.
 *
 * @param holders how many objects have each address, without its prefix length; more than one would be a fault
 * @param nodes how many nodes have one
 * @param unplaced how many tasks have one and no node yet
 */
public record NetworkUse(PersistentMap<String, Integer> holders, int nodes, int unplaced) {
    public static final NetworkUse NONE = new NetworkUse(PersistentMap.ofTexts(), 0, 0);

    public boolean uses(String address) {
        return holders.containsKey(address);
    }

    /** Addresses in use. */
    public int size() {
        return holders.size();
    }

    /** The address without the prefix length behind it. */
    public static String bare(String address) {
        int slash = address.indexOf('/');
        return slash < 0 ? address : address.substring(0, slash);
    }

    /** One holder has become another kind of holder, and keeps its address. */
    NetworkUse handOver(AddressIndex.Holder was, AddressIndex.Holder is) {
        return counting(holders, was, -1).counting(holders, is, 1);
    }

    /** Adds ({@code by} 1) or removes (-1) one holder of the address. */
    NetworkUse change(String address, AddressIndex.Holder holder, int by) {
        var key = bare(address);
        int count = holders.getOrDefault(key, 0) + by;
        return counting(count == 0 ? holders.minus(key) : holders.plus(key, count), holder, by);
    }

    private NetworkUse counting(PersistentMap<String, Integer> newHolders, AddressIndex.Holder holder, int by) {
        return new NetworkUse(
                newHolders,
                nodes + (holder == AddressIndex.Holder.NODE ? by : 0),
                unplaced + (holder == AddressIndex.Holder.UNPLACED_TASK ? by : 0));
    }

    boolean isNone() {
        return holders.isEmpty();
    }
}
