package dev.muster.net.lb;

import static dev.muster.net.lb.SlotsText.line;

import dev.muster.net.link.RulesetGeneration;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.Ipv4;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The virtual addresses of one network on one node, in the network's hidden namespace. New connections to a virtual
 * address go to its tasks in turn, and established connections stay with their task. An address without tasks is not
 * translated and reaches the bridge itself, where nothing listens, so the kernel refuses the connection immediately.
 *
 * <p>A connection that a task has not answered is forgotten after a second, just before the client retries, so the
 * retry can reach another task. A client that is its own backend would get an answer from itself, so such connections
 * get the node's address as source.
 *
 * <p>Connection tracking misses the packets that take a shortcut. So data that looks unacknowledged must not shorten
 * the five days of an idle connection.
 *
 * <p>Not thread-safe: the owner of the network calls it.
 */
public final class VipTable implements AutoCloseable {
    private static final String TABLE = "ip muster";
    private static final String SELECTOR = "ip daddr";

    private final WrittenTable<State> table;

    /**
     * The content of the table.
     *
     * @param node this node's address in the network
     * @param local addresses of this node's containers
     */
    public record State(Ipv4 node, Balance<Ipv4> vips, Set<Ipv4> local) {}

    private VipTable(WrittenTable<State> table) {
        this.table = table;
    }

    /** Opens the table in the network's namespace, which the calling thread must be in. */
    public static VipTable open() {
        return new VipTable(new WrittenTable<>(Nftables.open(), RulesetGeneration.open(), TABLE, new Text()));
    }

    /** Applies the state. It writes only the differences, or the whole table if the current content is unknown. */
    public void apply(State next) {
        table.apply(next);
    }

    /** Repairs the table if another program has changed it. Returns true in that case. */
    public boolean check() {
        return table.check();
    }

    private static final class Text implements WrittenTable.Text<State> {
        @Override
        public String whole(State state) {
            return VipTable.whole(state);
        }

        @Override
        public Optional<String> changes(State before, State after) {
            return before.node.equals(after.node) ? Optional.of(VipTable.changes(before, after)) : Optional.empty();
        }
    }

    static String whole(State state) {
        var text = new StringBuilder();
        line(text, "table " + TABLE);
        line(text, "delete table " + TABLE);
        text.append("""
            table %s {
              map vips {
                type ipv4_addr : verdict
              }
              %s
              set selfcalls {
                type ipv4_addr . ipv4_addr
              }
              ct timeout unanswered {
                protocol tcp
                l3proto ip
                policy = { syn_sent : 1, retrans : 432000, unack : 432000 }
              }
              chain arriving {
                type nat hook prerouting priority dstnat; policy accept;
                meta l4proto tcp ct timeout set "unanswered"
                meta l4proto { tcp, udp, sctp } ip daddr vmap @vips
              }
              %s
              chain leaving {
                type nat hook postrouting priority srcnat; policy accept;
                ip saddr . ip daddr @selfcalls snat to %s
              }
            }
            """.formatted(
                TABLE, SlotsText.map(IpVersion.V4, SELECTOR), SecondChance.chains(IpVersion.V4, ""), state.node));
        text.append(changes(new State(state.node, Balance.empty(), Set.of()), state));
        return text.toString();
    }

    static String changes(State before, State after) {
        var text = new StringBuilder();
        for (var address : new TreeSet<>(before.local)) {
            if (!after.local.contains(address)) {
                line(text, "delete element " + TABLE + " selfcalls { " + address + " . " + address + " }");
            }
        }
        for (var address : new TreeSet<>(after.local)) {
            if (!before.local.contains(address)) {
                line(text, "add element " + TABLE + " selfcalls { " + address + " . " + address + " }");
            }
        }
        for (var change : before.vips.changesTo(after.vips)) {
            var vip = change.key();
            var slots = new SlotsText(IpVersion.V4, TABLE, "vip-" + vip.hex(), SELECTOR, vip.toString(), "");
            boolean was = !SlotsText.empty(change.before());
            if (change.after() != null && !change.after().backends().isEmpty()) {
                slots.follow(text, change.before(), change.after());
                if (!was) {
                    line(text, "add element " + TABLE + " vips { " + vip + " : goto vip-" + vip.hex() + " }");
                }
            } else if (was) {
                line(text, "delete element " + TABLE + " vips { " + vip + " }");
                slots.remove(text, Objects.requireNonNull(change.before()));
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        table.close();
    }
}
