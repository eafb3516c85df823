package dev.muster.net.lb;

import static dev.muster.net.lb.SlotsText.line;

import dev.muster.net.lb.HostTable.State;
import dev.muster.net.lb.HostTable.Target;
import dev.muster.net.plan.Balance;
import dev.muster.net.plan.PublishedPort;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The part of the host's table that leads published ports to containers, for one version of IP. Pure text. */
record PortRules(IpVersion version, String name) {
    private static final String SELECTOR = "meta l4proto . th dport";

    /**
     * The caller's chains send packets for the host to "local" before routing, and to "refusing" after it.
     * A port that is bound to one address is ignored on all other addresses.
     * A connection that a task has not answered is forgotten after a second, just before the client retries, so the
     * retry can reach another task.
     */
    String frame(String ingressLink) {
        var onOtherAddress = "meta l4proto . th dport @confined " + version.family
                + " daddr . meta l4proto . th dport != @addressed accept";
        return """
                table %1$s %2$s {
                    map published { type inet_proto . inet_service : verdict; }
                    map hostports { type inet_proto . inet_service : %3$s . inet_service; }
                    %7$s
                    set unserved { type inet_proto . inet_service; }
                    set confined { type inet_proto . inet_service; }
                    set addressed { type %3$s . inet_proto . inet_service; }
                    ct timeout unanswered {
                        protocol tcp
                        l3proto %1$s
                        policy = { syn_sent : 1, %8$s }
                    }
                    chain local {
                        %5$s
                        meta l4proto . th dport vmap @published
                        dnat %1$s to meta l4proto . th dport map @hostports
                    }
                    chain refusing {
                        %5$s
                        iifname != "%4$s" meta l4proto . th dport @unserved goto refused
                    }
                    chain refused {
                        meta l4proto tcp reject with tcp reset
                        reject
                    }
                %6$s
                }
                """.formatted(
                        version.family,
                        name,
                        version.addressType,
                        ingressLink,
                        onOtherAddress,
                        RetryChains.chains(version, "iifname \"" + ingressLink + "\" "),
                        SlotsText.map(version, SELECTOR),
                        HalfClosed.POLICY);
    }

    String changes(State before, State after) {
        var text = new StringBuilder();
        var table = version.family + " " + name;
        SetText.follow(
                text,
                table + " confined",
                before.addressed().keySet(),
                after.addressed().keySet(),
                PortRules::key);
        SetText.follow(text, table + " addressed", addressed(before), addressed(after), Function.identity());
        before.mesh().changesTo(after.mesh()).forEach(change -> mesh(text, table, change));
        hostPorts(text, table, before.hostPorts(), after.hostPorts());
        return text.toString();
    }

    /** A port that is bound to an address of the other IP version is open on no address of this version. */
    private Set<String> addressed(State state) {
        return state.addressed().entrySet().stream()
                .filter(port -> version.has(port.getValue()))
                .map(port -> port.getValue() + " . " + key(port.getKey()))
                .collect(Collectors.toSet());
    }

    private void mesh(StringBuilder text, String table, Balance.Change<PublishedPort> change) {
        var port = change.key();
        var protocol = port.protocolName();
        var key = protocol + " . " + port.port();
        var suffix = protocol + "-" + port.port();
        var match = "meta l4proto " + protocol + (protocol.equals("tcp") ? " ct timeout set \"unanswered\" " : " ");
        var slots = new SlotsText(version, table, "port-" + suffix, SELECTOR, key, match);
        var before = change.before();
        var after = change.after();
        boolean refused = before != null && before.backends().isEmpty();
        boolean toRefuse = after != null && after.backends().isEmpty();
        if (refused && !toRefuse) {
            line(text, "delete element " + table + " unserved { " + key + " }");
        }
        if (after != null && !toRefuse) {
            slots.follow(text, before, after);
            if (SlotsText.empty(before)) {
                line(text, "add element " + table + " published { " + key + " : goto port-" + suffix + " }");
            }
        } else if (!SlotsText.empty(before)) {
            line(text, "delete element " + table + " published { " + key + " }");
            slots.remove(text, Objects.requireNonNull(before));
        }
        if (toRefuse && !refused) {
            line(text, "add element " + table + " unserved { " + key + " }");
        }
    }

    private void hostPorts(
            StringBuilder text, String table, Map<PublishedPort, Target> before, Map<PublishedPort, Target> after) {
        before.forEach((port, target) -> {
            if (!target.equals(after.get(port))) {
                line(text, "delete element " + table + " hostports { " + key(port) + " }");
            }
        });
        after.forEach((port, target) -> {
            if (!target.equals(before.get(port))) {
                line(
                        text,
                        "add element " + table + " hostports { " + key(port) + " : " + version.text(target.address())
                                + " . " + target.port() + " }");
            }
        });
    }

    private static String key(PublishedPort port) {
        return port.protocolName() + " . " + port.port();
    }
}
