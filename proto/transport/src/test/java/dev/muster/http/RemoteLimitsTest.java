package dev.muster.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The limits for a remote client, tested with the channel's own clock. */
class RemoteLimitsTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(false, false);
    private final ArrayDeque<Runnable> requests = new ArrayDeque<>();

    @BeforeEach
    void connect() throws Exception {
        new HttpProtocol(exchange -> exchange.respond(204), requests::add)
                .install(channel, Optional.of(ClientTimeouts.USUAL));
        channel.register();
        channel.freezeTime();
    }

    @AfterEach
    void release() {
        channel.finishAndReleaseAll();
    }

    private void send(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, UTF_8));
    }

    private boolean isOpenAfter(int seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
        return channel.isOpen();
    }

    private void answerOneSlowly() {
        send("GET / HTTP/1.1\r\n\r\n");
        assertThat(isOpenAfter(600)).isTrue();
        requests.remove().run();
        channel.runPendingTasks();
    }

    @Test
    void aNewConnectionEndsAfterTenSecondsWithoutAWholeHead() {
        send("GET / HT");
        assertThat(isOpenAfter(10)).isFalse();
    }

    @Test
    void aConnectionMayRestForAMinute() {
        answerOneSlowly();
        assertThat(isOpenAfter(59)).isTrue();
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void aHeadThatComesInDropsHasTenSecondsFromTheFirstOne() {
        answerOneSlowly();
        assertThat(isOpenAfter(30)).isTrue();
        send("GET");
        assertThat(isOpenAfter(9)).isTrue();
        send(" /");
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void theRestOfAnAnsweredRequestHasAMinute() {
        send("PUT / HTTP/1.1\r\nContent-Length: 100\r\n\r\n");
        requests.remove().run();
        channel.runPendingTasks();
        assertThat(isOpenAfter(59)).isTrue();
        send("a");
        assertThat(isOpenAfter(1)).isFalse();
    }

    @Test
    void aLargeHeadIsRefused() {
        send("GET / HTTP/1.1\r\nCookie: " + "x".repeat(33_000) + "\r\n\r\n");
        ByteBuf answer = channel.readOutbound();
        assertThat(answer.toString(UTF_8)).startsWith("HTTP/1.1 400");
        answer.release();
        assertThat(requests).isEmpty();
    }
}
