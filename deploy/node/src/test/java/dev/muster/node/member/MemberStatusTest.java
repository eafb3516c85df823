package dev.muster.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LocalNodeState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class MemberStatusTest {
    @Test
    void aCallThatComesBeforeTheMembershipIsResumedWaitsForIt() throws Exception {
        var status = new MemberStatus(true, Duration.ofHours(1));
        var member = new AtomicReference<Optional<String>>(Optional.empty());
        var call = new FutureTask<>(() -> status.require(member::get));
        var caller = Thread.ofPlatform().daemon().start(call);
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .dontCatchUncaughtExceptions()
                .until(() -> !caller.isAlive() || caller.getState() == Thread.State.TIMED_WAITING);

        member.set(Optional.of("manager"));
        status.resumed();

        assertThat(call.get()).isEqualTo("manager");
    }

    @Test
    void aMemberThatIsSlowToResumeIsNotCalledAHostWithoutASwarm() {
        var status = new MemberStatus(true, Duration.ZERO);

        assertThat(status.state()).isEqualTo(LocalNodeState.LOCAL_PENDING);
        assertThatThrownBy(() -> status.require(Optional::empty)).hasMessage(SwarmMessages.PREPARING);
    }

    @Test
    void aMemberThatCannotResumeSaysWhy() {
        var status = new MemberStatus(true, Duration.ZERO);
        status.fail("the log is damaged");

        assertThatThrownBy(() -> status.require(Optional::empty)).hasMessageEndingWith("Reason: the log is damaged");
    }

    @Test
    void aFreshHostHasNoSwarm() {
        var status = new MemberStatus(false, Duration.ZERO);

        assertThatThrownBy(() -> status.require(Optional::empty)).hasMessage(SwarmMessages.NO_SWARM);
    }
}
