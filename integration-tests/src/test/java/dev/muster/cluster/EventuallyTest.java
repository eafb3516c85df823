package dev.muster.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventuallyTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sh -c docker network rm front",
                "cd /tmp; $CLIENT run --rm busybox true",
                "muster -H ssh://root@node-1 stack deploy -c - shop",
                "docker --tlsverify -H tcp://node-1:2376 node demote node-2",
                "muster swarm ca --rotate --detach",
                "id=$(docker_on 4 create busybox)",
                "./compose up -d"
            })
    void aChangeEndsAWaitAtOnceAndIsAllowedAfterIt(String line) {
        var attempts = new AtomicInteger();

        assertThatThrownBy(() -> Eventually.within(Duration.ZERO, () -> {
                    attempts.incrementAndGet();
                    ReadOnly.check(line);
                }))
                .hasMessageStartingWith("a wait must not repeat")
                .hasMessageEndingWith(line);

        assertThat(attempts).hasValue(1);
        assertThatNoException().isThrownBy(() -> ReadOnly.check(line));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker service ps -f desired-state=running web",
                "muster swarm join-token -q worker",
                "docker exec web.1 cat /run/answer",
                "docker events --filter event=create"
            })
    void aReadIsRepeatedUntilItIsRight(String line) {
        var attempts = new AtomicInteger();

        Eventually.within(Duration.ZERO, () -> {
            ReadOnly.check(line);
            assertThat(attempts.incrementAndGet()).isEqualTo(2);
        });

        assertThat(attempts).hasValue(2);
    }
}
