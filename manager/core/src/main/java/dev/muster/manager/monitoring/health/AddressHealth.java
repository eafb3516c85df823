package dev.muster.manager.monitoring.health;

import com.google.protobuf.Timestamp;
import dev.muster.api.FloatingAddress;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.Timestamps;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.address.AddressStatuses;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** What is wrong with floating addresses. Pure. */
final class AddressHealth {
    /** The reports of the old and the new holder come a few seconds apart. */
    private static final Duration WITHOUT_HOLDER = Duration.ofSeconds(10);

    /** A holder that has lost power counts until its heartbeats are overdue. */
    private static final Duration WITH_SEVERAL = Duration.ofSeconds(30);

    private AddressHealth() {}

    static List<HealthProblem> all(ClusterState state, Instant now) {
        return AddressCandidates.addresses(state).stream()
                .flatMap(address -> of(state, address, now).stream())
                .toList();
    }

    private static Optional<HealthProblem> of(ClusterState state, FloatingAddress address, Instant now) {
        var status = AddressStatuses.of(state, address);
        var since = address.hasUnsettledSince() ? address.getUnsettledSince() : lastChange(state, address);
        var lasts = address.hasUnsettledSince() ? Duration.between(Timestamps.instant(since), now) : Duration.ZERO;
        var name = address.getSpec().getName();
        var why = String.join(" ", status.getProblemsList());
        BiFunction<Mark, String, HealthProblem.Builder> problem =
                (mark, text) -> Problems.of(Topic.ADDRESS, name, mark, since, "Floating address " + name, text)
                        .setWhy(why);
        if (status.getHoldersCount() == 0) {
            if (lasts.compareTo(WITHOUT_HOLDER) < 0) {
                return Optional.empty();
            }
            var running = status.getStandbysList().stream()
                    .filter(node -> HostAnswers.of(state, node.getId()).isAlive())
                    .map(node -> " " + node.getHostname() + " is down, but its host is running, "
                            + (AddressCandidates.fenced(state).contains(node.getId())
                                    ? "and may lead to a replaced task. It gives the address up if it reaches a manager or candidate."
                                    : "and may hold it."))
                    .collect(Collectors.joining());
            return Optional.of(problem.apply(Mark.BAD, running.isEmpty() ? "is held by no node" : "has no known holder")
                    .setWhy((why.isEmpty() ? "No candidate that is connected has taken it." : why) + running)
                    .setFix(
                            running.isEmpty()
                                    ? "Check the candidates' hosts. keepalived logs to their system log."
                                    : "Start musterd on a candidate, or repair its link to the managers. It takes the address about 15 seconds later.")
                    .build());
        }
        if (status.getHoldersCount() > 1) {
            if (lasts.compareTo(WITH_SEVERAL) < 0) {
                return Optional.empty();
            }
            return Optional.of(problem.apply(Mark.WARN, "is held by " + status.getHoldersCount() + " nodes")
                    .setFix("Check the firewalls and the network between them. Until then, connections may break.")
                    .build());
        }
        if (!why.isEmpty()) {
            return Optional.of((status.getWorks()
                            ? problem.apply(Mark.WARN, "has a candidate with a problem")
                            : problem.apply(Mark.BAD, "may not lead to its holder"))
                    .setFix("Correct that on the host, or take the node out of the address's constraints.")
                    .build());
        }
        if (status.getStarting() || AddressStatuses.hasStandby(state, address)) {
            return Optional.empty();
        }
        return Optional.of(problem.apply(Mark.WARN, "has no standby")
                .setWhy("If " + status.getHolders(0).getHostname() + " fails, no other node takes the address.")
                .setFix("Bring a candidate back, or add a node that meets the address's constraints.")
                .build());
    }

    private static Timestamp lastChange(ClusterState state, FloatingAddress address) {
        return address.getCandidatesList().stream()
                .flatMap(one -> state.node(one.getNodeId()).stream())
                .map(node -> node.getMeta().getUpdatedAt())
                .max(Comparator.comparing(Timestamps::instant))
                .orElse(state.cluster().orElseThrow().getMeta().getUpdatedAt());
    }

    /** See {@link Recovery#of}. */
    static Optional<String> recovery(ClusterState state, String name) {
        for (var status : AddressStatuses.all(state)) {
            if (status.getSpec().getName().equals(name)) {
                return status.getWorks() && status.getHoldersCount() > 0
                        ? Optional.of("is held by " + status.getHolders(0).getHostname())
                        : Optional.empty();
            }
        }
        return Optional.of("was removed");
    }
}
