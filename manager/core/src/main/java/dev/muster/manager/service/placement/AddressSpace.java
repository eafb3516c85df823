package dev.muster.manager.service.placement;

import dev.muster.api.IpamConfig;
import dev.muster.api.Network;
import dev.muster.api.SubnetUse;
import dev.muster.api.network.Subnet;
import dev.muster.manager.state.index.NetworkUse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The addresses that a network has to give to services, tasks and nodes. Immutable. */
public final class AddressSpace {
    private final Network network;
    private final List<Span> spans = new ArrayList<>();
    private final Set<Long> reserved = new HashSet<>();

    /** Addresses in order, both ends included. */
    public record Span(Subnet subnet, long first, long last) {
        long size() {
            return Math.max(0, last - first + 1);
        }

        public boolean contains(long address) {
            return first <= address && address <= last;
        }
    }

    public AddressSpace(Network network) {
        this.network = network;
        for (var config : network.getIpam().getConfigsList()) {
            Subnet.parse(config.getSubnet()).ifPresent(subnet -> add(subnet, config));
        }
    }

    private void add(Subnet subnet, IpamConfig config) {
        // Neither the network's own address nor its broadcast address, whatever range is asked for.
        long first = subnet.first() + 1;
        long last = subnet.last() - 1;
        var range = Subnet.parse(config.getRange());
        if (range.isPresent()) {
            first = Math.max(first, range.get().first());
            last = Math.min(last, range.get().last());
        }
        spans.add(new Span(subnet, first, last));
        Subnet.address(config.getGateway()).ifPresent(reserved::add);
        config.getAuxiliaryMap().values().forEach(used -> Subnet.address(used).ifPresent(reserved::add));
    }

    public List<Span> spans() {
        return Collections.unmodifiableList(spans);
    }

    /** Whether the address is the gateway's, or one that the user has reserved. */
    public boolean isReserved(long address) {
        return reserved.contains(address);
    }

    /** The address with its prefix length, if a container may have it. It need not be in the range that is given out. */
    public Optional<String> withPrefix(long address) {
        return spans().stream()
                .map(Span::subnet)
                .filter(subnet -> subnet.first() < address && address < subnet.last() && !isReserved(address))
                .findFirst()
                .map(subnet -> Subnet.text(address) + "/" + subnet.prefixBits());
    }

    /** All addresses, reserved ones too. */
    public long size() {
        return spans.stream().mapToLong(Span::size).sum();
    }

    /** How many addresses are free. */
    public long free(NetworkUse use) {
        long taken = reserved.stream()
                .filter(address -> spans.stream().anyMatch(span -> span.contains(address)))
                .count();
        return Math.max(0, size() - taken - use.size());
    }

    /** How many addresses are used and free in each subnet. */
    public List<SubnetUse> bySubnet(NetworkUse use) {
        var taken = new HashSet<>(reserved);
        use.holders().keySet().forEach(address -> Subnet.address(address).ifPresent(taken::add));
        spans.forEach(span -> taken.addAll(List.of(span.subnet.first(), span.subnet.last())));
        return spans.stream()
                .map(span -> SubnetUse.newBuilder()
                        .setSubnet(span.subnet.toString())
                        .setUsed(taken.stream().filter(span.subnet::contains).count())
                        .setFree(span.size()
                                - taken.stream().filter(span::contains).count())
                        .build())
                .toList();
    }

    /** For users: {@code tiny (10.0.9.0/29)}. */
    @Override
    public String toString() {
        return network.getSpec().getAnnotations().getName() + " ("
                + String.join(
                        ", ",
                        spans.stream().map(span -> span.subnet().toString()).toList())
                + ")";
    }

    /** The span with the address; the first one if none has it. */
    public int indexOf(Optional<Long> address) {
        for (int i = 0; i < spans.size(); i++) {
            if (address.filter(spans.get(i).subnet()::contains).isPresent()) {
                return i;
            }
        }
        return 0;
    }
}
