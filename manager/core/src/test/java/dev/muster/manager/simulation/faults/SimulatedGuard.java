package dev.muster.manager.simulation.faults;

import dev.muster.api.GuardReport;
import dev.muster.api.Witness;
import dev.muster.api.WitnessList;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One guard, step by step as the worker's {@code guard.sh}. It needs its host's power, and no daemon. */
final class SimulatedGuard {
    private static final Duration TICK = Duration.ofMillis(500);
    private static final long LEASE = Duration.ofSeconds(15).toNanos();
    private static final long PROBE_TIMEOUT = Duration.ofSeconds(5).toNanos();
    private static final long SILENCE = Duration.ofSeconds(10).toNanos();
    /** Witnesses wait 5 s longer than the lease lasts. Nothing is promised for a guard that freezes later than that. */
    private static final long MAX_LATENESS = Duration.ofMillis(4400).toNanos();

    private final Host kernel;
    private final Prober prober;
    private final Consumer<Boolean> freezer;
    private final Plant plant;
    // By the witness's address.
    private final Map<String, Socket> sockets = new HashMap<>();
    private final Map<String, Long> answered = new HashMap<>();
    private WitnessList order;
    private @Nullable WitnessList followed;
    private long until;
    private long stalledUntil;
    private boolean frozen;
    private boolean ended;

    /** Sends one datagram. */
    @FunctionalInterface
    interface Prober {
        void probe(Witness witness, Runnable answer);
    }

    private static final class Socket {
        private final long opened;
        private boolean hasAnswer;

        private Socket(long opened) {
            this.opened = opened;
        }
    }

    SimulatedGuard(WitnessList order, Host kernel, Prober prober, Consumer<Boolean> freezer, Plant plant) {
        this.order = order;
        this.kernel = kernel;
        this.prober = prober;
        this.freezer = freezer;
        this.plant = plant;
        kernel.afterAtMost(TICK, this::tick);
    }

    void order(WitnessList list) {
        order = list;
    }

    void end() {
        ended = true;
    }

    boolean permits() {
        return followed != null && !frozen;
    }

    /** It gets no processor, while answers still arrive in its sockets. */
    void stall(Duration duration) {
        stalledUntil = kernel.nanoTime() + duration.toNanos();
    }

    /** Empty before its first round. */
    Optional<GuardReport> report() {
        long now = kernel.nanoTime();
        return Optional.ofNullable(followed)
                .map(list -> GuardReport.newBuilder()
                        .setNumber(list.getNumber())
                        .setExpired(now >= until)
                        .addAllSilent(witnesses(list).stream()
                                .filter(witness ->
                                        now - answered.getOrDefault(witness.getAddress(), now - SILENCE) >= SILENCE)
                                .map(Witness::getNodeId)
                                .toList())
                        .build());
    }

    private void tick() {
        if (ended) {
            return;
        }
        kernel.after(TICK, this::tick);
        long now = kernel.nanoTime();
        if (now < stalledUntil && (frozen || now < until + MAX_LATENESS)) {
            return;
        }
        stalledUntil = 0;
        followed = order;
        var witnesses = witnesses(order);
        sockets.keySet().retainAll(witnesses.stream().map(Witness::getAddress).toList());
        witnesses.forEach(witness -> probe(witness, now));
        if (order.hasStandby()) {
            witnesses.forEach(this::renew);
        }
        boolean wanted = order.getEnforced() && now >= until;
        if (wanted != frozen) {
            frozen = wanted;
            freezer.accept(frozen);
        }
    }

    private static List<Witness> witnesses(WitnessList list) {
        var standby = list.hasStandby() ? Stream.of(list.getStandby()) : Stream.<Witness>empty();
        return Stream.concat(standby, list.getManagersList().stream())
                .distinct()
                .toList();
    }

    private void probe(Witness witness, long now) {
        var address = witness.getAddress();
        var last = sockets.get(address);
        if (last != null && last.hasAnswer) {
            answered.put(address, plant.leaseBegin(last.opened, now));
        }
        var socket = last == null || last.hasAnswer || now - last.opened > PROBE_TIMEOUT ? new Socket(now) : last;
        sockets.put(address, socket);
        prober.probe(witness, () -> socket.hasAnswer = true);
    }

    private void renew(Witness witness) {
        var since = answered.get(witness.getAddress());
        if (since == null) {
            return;
        }
        long managers = order.getManagersList().stream()
                .filter(other -> answered.getOrDefault(other.getAddress(), -1L) >= since)
                .count();
        if (witness.getAddress().equals(order.getStandby().getAddress()) || managers >= order.getNeeded()) {
            until = Math.max(until, since + LEASE);
        }
    }
}
