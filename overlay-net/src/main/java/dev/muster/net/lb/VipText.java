package dev.muster.net.lb;

import static dev.muster.net.lb.SlotsText.line;

import dev.muster.net.lb.VipTable.State;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.Ipv4;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The commands for a {@link VipTable}, for one version of IP. Pure text. */
record VipText(IpVersion version) implements WrittenTable.Text<State> {
    /**
     * Connection tracking misses the IPv4 packets that take a shortcut. So data that looks unacknowledged must not
     * shorten the five days of an idle connection.
     */
    private static final String WITH_GAPS = ", retrans : 432000, unack : 432000";

    String table() {
        return version.family + " muster";
    }

    private String selector() {
        return version.family + " daddr";
    }

    @Override
    public String whole(State state) {
        return """
            table %1$s muster
            delete table %1$s muster
            table %1$s muster {
              map vips {
                type %2$s : verdict
              }
              %3$s
              set selfcalls {
                type %2$s . %2$s
              }
              ct timeout unanswered {
                protocol tcp
                l3proto %1$s
                policy = { syn_sent : 1, %4$s }
              }
              chain arriving {
                type nat hook prerouting priority dstnat; policy accept;
                meta l4proto tcp ct timeout set "unanswered"
                meta l4proto { tcp, udp, sctp } %1$s daddr vmap @vips
              }
              %5$s
              chain leaving {
                type nat hook postrouting priority srcnat; policy accept;
                %1$s saddr . %1$s daddr @selfcalls snat to %6$s
              }
            }
            %7$s
            """.formatted(
                        version.family,
                        version.addressType,
                        SlotsText.map(version, selector()),
                        HalfClosed.POLICY + (version.equals(IpVersion.V4) ? WITH_GAPS : ""),
                        RetryChains.chains(version, ""),
                        version.text(state.node()),
                        elements(new State(state.node(), Balance.empty(), Set.of()), state));
    }

    @Override
    public Optional<String> changes(State before, State after) {
        return before.node().equals(after.node()) ? Optional.of(elements(before, after)) : Optional.empty();
    }

    String elements(State before, State after) {
        var text = new StringBuilder();
        SetText.follow(text, table() + " selfcalls", before.local(), after.local(), this::selfCall);
        for (var change : before.vips().changesTo(after.vips())) {
            var vip = version.text(change.key());
            var chain = "vip-" + change.key().hex();
            var slots = new SlotsText(version, table(), chain, selector(), vip, "");
            boolean was = !SlotsText.empty(change.before());
            if (change.after() != null && !change.after().backends().isEmpty()) {
                slots.follow(text, change.before(), change.after());
                if (!was) {
                    line(text, "add element " + table() + " vips { " + vip + " : goto " + chain + " }");
                }
            } else if (was) {
                line(text, "delete element " + table() + " vips { " + vip + " }");
                slots.remove(text, Objects.requireNonNull(change.before()));
            }
        }
        return text.toString();
    }

    private String selfCall(Ipv4 address) {
        return version.text(address) + " . " + version.text(address);
    }
}
