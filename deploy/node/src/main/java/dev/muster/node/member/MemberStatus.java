package dev.muster.node.member;

import dev.muster.api.LocalNodeState;
import dev.muster.manager.control.request.ControlFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The state of a host's membership, and what a call is told that needs a member. Thread safe. */
final class MemberStatus {
    private final CountDownLatch resumed = new CountDownLatch(1);
    private final Duration resumeTimeout;
    private volatile LocalNodeState state;
    private volatile String error = "";

    /** @param stored whether the host has a membership to resume */
    MemberStatus(boolean stored, Duration resumeTimeout) {
        this.state = stored ? LocalNodeState.LOCAL_PENDING : LocalNodeState.LOCAL_INACTIVE;
        this.resumeTimeout = resumeTimeout;
    }

    LocalNodeState state() {
        return state;
    }

    String error() {
        return error;
    }

    void set(LocalNodeState next) {
        state = next;
        error = "";
    }

    void fail(String reason) {
        error = reason;
        state = LocalNodeState.LOCAL_ERROR;
    }

    /** The daemon has resumed its membership, failed to, or had none. */
    void resumed() {
        resumed.countDown();
    }

    /**
     * Waits for {@link #resumed}, then reads the member.
     *
     * @throws ControlFailure in swarm's words if there is none
     */
    <M> M require(Supplier<Optional<M>> member) {
        try {
            var _ = resumed.await(resumeTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return member.get().orElseThrow(() -> ControlFailure.unavailable(whyNoMember()));
    }

    private String whyNoMember() {
        return switch (state) {
            case LOCAL_PENDING -> SwarmMessages.PREPARING;
            case LOCAL_LOCKED -> SwarmMessages.LOCKED;
            case LOCAL_ERROR -> SwarmMessages.PREPARING + " Reason: " + error;
            default -> SwarmMessages.NO_SWARM;
        };
    }
}
