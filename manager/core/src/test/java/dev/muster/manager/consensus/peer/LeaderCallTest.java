package dev.muster.manager.consensus.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderCallTest {
    private final CompletableFuture<String> call = new CompletableFuture<>();
    private final AtomicLong looks = new AtomicLong();

    @Test
    void anAnswerIsAnAnswerHoweverLongItTakesInTheTerm() {
        assertThat(LeaderCall.answer(call, () -> {
                    if (looks.incrementAndGet() == 4) {
                        call.complete("at last");
                    }
                    return 7;
                }))
                .isEqualTo("at last");
    }

    @Test
    void withANewTermItIsGivenUp() {
        assertThatThrownBy(() -> LeaderCall.answer(call, () -> looks.incrementAndGet() < 3 ? 7 : 8))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failure -> assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
        assertThat(call).isCancelled();
    }

    @Test
    void anAnswerThatComesWithTheNewTermIsTaken() {
        assertThat(LeaderCall.answer(call, () -> {
                    if (looks.incrementAndGet() == 1) {
                        return 7;
                    }
                    call.complete("not the leader");
                    return 8;
                }))
                .isEqualTo("not the leader");
    }

    @Test
    void aFailureKeepsItsStatus() {
        call.completeExceptionally(Status.PERMISSION_DENIED.asRuntimeException());

        assertThatThrownBy(() -> LeaderCall.answer(call, () -> 7))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failure -> assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED));
    }
}
