package dev.muster.manager.control.migration;

import dev.muster.api.DelayClientsRequest;
import dev.muster.api.Durations;
import dev.muster.api.MigratedService;
import dev.muster.api.PortConfig;
import dev.muster.api.channel.NodeCall;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Makes the clients of a paused group wait. Nodes end the delay by themselves unless it is renewed, so a leader that is
 * lost cannot keep clients from Docker. One thread at a time.
 */
final class ClientDelay {
    private static final Duration LEASE = Duration.ofSeconds(60);
    private static final Duration RENEWAL = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private List<PortConfig> sent = List.of();
    private Instant sentAt = Instant.EPOCH;

    /** Delays the clients of these services, and of no others. */
    void only(List<MigratedService> services, SwarmHosts hosts, Instant now) {
        var ports = services.stream()
                .flatMap(service -> service.getPortsList().stream())
                .filter(port -> port.getPublishedPort() != 0)
                .toList();
        if (ports.equals(sent) && now.isBefore(sentAt.plus(RENEWAL))) {
            return;
        }
        sent = ports;
        sentAt = now;
        var request = DelayClientsRequest.newBuilder()
                .addAllPorts(ports)
                .setTimeout(Durations.of(LEASE))
                .build();
        try {
            hosts.only(hosts::isReady).each(host -> hosts.ask(host, NodeCall.DELAY_CLIENTS, request, TIMEOUT));
        } catch (RpcFailure _) {
            // That host refuses clients instead, or delays them until its lease ends. The next attempt tells it again.
            sentAt = Instant.EPOCH;
        }
    }
}
