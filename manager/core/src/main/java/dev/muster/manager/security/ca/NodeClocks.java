package dev.muster.manager.security.ca;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.ClockOffset;
import dev.muster.api.Durations;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.ReadClockResponse;
import dev.muster.api.ReportClockResponse;
import dev.muster.api.SignedRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.node.ClockOffsets;
import dev.muster.manager.state.query.NodeRenewal;
import dev.muster.manager.state.write.Writer;
import io.grpc.Status;
import java.time.Duration;
import java.time.InstantSource;

/** Tells nodes the time, and stores how their clocks differ. Any thread; blocks. */
record NodeClocks(Writer writer, InstantSource clock) {
    private static final long MAX_SECONDS = Duration.ofDays(365_000).toSeconds();

    /** Each reading is a handshake, and the period keeps them at one a second in the whole cluster. */
    ReadClockResponse read() {
        long minutes = Math.ceilDiv(writer.current().nodes().size(), 60);
        return ReadClockResponse.newBuilder()
                .setNow(Timestamps.of(clock.instant()))
                .setPeriod(Durations.of(Duration.ofMinutes(minutes)))
                .build();
    }

    /** The node's latest key counts however old it seems, because this manager's clock may be the wrong one. */
    ReportClockResponse report(SignedRequest request) {
        var signer = NodeAdmission.signer(writer.current(), request, NodeCaGrpc.getReportClockMethod());
        long seconds = seconds(request);
        return writer.commit("ReportClock", (state, changes) -> {
            var node = NodeAdmission.member(state, signer);
            if (NodeRenewal.isReplaced(node, signer.expiresAt())) {
                throw Status.PERMISSION_DENIED
                        .withDescription("the node has had a newer certificate")
                        .asRuntimeException();
            }
            if (ClockOffsets.differ(node.getClockOffset().getSeconds(), seconds)) {
                var changed = node.toBuilder().clearClockOffset();
                if (seconds != 0) {
                    changed.getClockOffsetBuilder().setSeconds(seconds).setSince(Timestamps.of(clock.instant()));
                }
                changes.update(changed.build());
            }
            return ReportClockResponse.getDefaultInstance();
        });
    }

    private static long seconds(SignedRequest request) {
        try {
            return Math.clamp(ClockOffset.parseFrom(request.getContent()).getSeconds(), -MAX_SECONDS, MAX_SECONDS);
        } catch (InvalidProtocolBufferException e) {
            throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException();
        }
    }
}
