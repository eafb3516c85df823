package dev.muster.net.plan;

import dev.muster.api.network.Subnet;
import java.util.List;
import java.util.Optional;

/** The subnets of one network. They share one link layer: containers reach all of them without a router. */
public record Subnets(List<Subnet> all) {
    public Subnets {
        all = List.copyOf(all);
    }

    public Optional<Subnet> containing(Ipv4 address) {
        return all.stream().filter(subnet -> subnet.contains(address.number())).findFirst();
    }

    /** The subnets for which an interface with this address needs a route. */
    public List<Subnet> others(Ipv4 address) {
        return all.stream().filter(subnet -> !subnet.contains(address.number())).toList();
    }

    /** The position of an address when all subnets are counted one after the other; -1 if it is in none. */
    public int position(Ipv4 address) {
        return Subnet.position(all, address.number()).orElse(-1L).intValue();
    }

    /** The address at a {@link #position}. */
    public Optional<Ipv4> at(int position) {
        return Subnet.at(all, position).map(Ipv4::of);
    }
}
