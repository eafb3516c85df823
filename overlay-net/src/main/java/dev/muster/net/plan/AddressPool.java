package dev.muster.net.plan;

import dev.muster.api.network.Subnet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A range of addresses that is divided into the subnets of bridge networks. */
public record AddressPool(Subnet base, int prefixBits) {
    /** More networks than a host can have. It bounds the search in a huge pool. */
    private static final int MAX_SUBNETS = 1 << 16;

    public Stream<Subnet> subnets() {
        long size = new Subnet(base.first(), prefixBits).size();
        return LongStream.range(0, Math.min(base.size() / size, MAX_SUBNETS))
                .mapToObj(step -> new Subnet(base.first() + step * size, prefixBits));
    }
}
