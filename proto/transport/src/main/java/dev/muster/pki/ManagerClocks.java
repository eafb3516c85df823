package dev.muster.pki;

import dev.muster.api.ClockOffset;
import dev.muster.api.Durations;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.ReadClockRequest;
import dev.muster.api.Timestamps;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/** Reads the managers' clocks, and reports this node's. Works whatever the dates of the certificates. Blocks. */
public record ManagerClocks(TlsContexts tls, InstantSource clock) {
    private static final System.Logger LOG = System.getLogger(ManagerClocks.class.getName());

    /**
     * A comparison with one manager.
     *
     * @param ahead how far this host's clock is ahead; negative if it is behind
     * @param error by how much that may be wrong, either way
     * @param period how often the manager wants to be asked
     */
    public record Reading(Duration ahead, Duration error, Duration period) {}

    /** Empty if the manager does not answer. */
    public Optional<Reading> read(String manager) {
        return call(manager, channel -> {
            // The first call includes the handshake.
            var _ = Enrollment.stub(channel).readClock(ReadClockRequest.getDefaultInstance());
            var sent = clock.instant();
            var answer = Enrollment.stub(channel).readClock(ReadClockRequest.getDefaultInstance());
            var half = Duration.between(sent, clock.instant()).dividedBy(2);
            return new Reading(
                    Duration.between(Timestamps.instant(answer.getNow()), sent.plus(half)),
                    half.abs(),
                    Durations.positive(answer.getPeriod(), Duration.ZERO));
        });
    }

    /** Whether the manager has stored it. */
    public boolean report(String manager, long secondsAhead) {
        var offset = ClockOffset.newBuilder().setSeconds(secondsAhead).build();
        var request = SignedRequests.sign(tls.identity(), NodeCaGrpc.getReportClockMethod(), offset.toByteString());
        return call(manager, channel -> Enrollment.stub(channel).reportClock(request))
                .isPresent();
    }

    private <T> Optional<T> call(String manager, Function<Channel, T> calls) {
        try {
            var trust = TlsContexts.anonymous(ClusterTrust.ignoringDates(tls::identity));
            return Optional.of(Enrollment.onChannel(ManagerAddress.parse(manager), trust, calls));
        } catch (StatusRuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot compare clocks with {0}: {1}", manager, e.getMessage());
            return Optional.empty();
        }
    }
}
