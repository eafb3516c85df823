package dev.muster.net.bridge;

import dev.muster.api.LocalAttachment;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Mac;
import java.math.BigInteger;
import java.util.Optional;

/** A container's link in a {@link BridgeNetwork}, once it has its addresses. Pure. */
public record BridgeEndpoint(LocalAttachment attachment) {
    public BridgeNetwork network() {
        return new BridgeNetwork(attachment.getNetwork());
    }

    public InterfaceAddress address() {
        return InterfaceAddress.parse(attachment.getAddress());
    }

    public Optional<BigInteger> address6() {
        return Subnet.address6(attachment.getAddress6().replaceFirst("/.*", ""));
    }

    public Mac mac() {
        return Mac.chosen(attachment.getConfig().getMacAddress(), address().address());
    }

    public Ipv4 gateway() {
        return network().gateways().stream()
                .filter(gateway -> gateway.contains(address().address()))
                .findFirst()
                .orElseThrow()
                .address();
    }

    public long priority() {
        return attachment.getConfig().getGatewayPriority();
    }
}
