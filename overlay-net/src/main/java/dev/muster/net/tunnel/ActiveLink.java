package dev.muster.net.tunnel;

import java.time.Duration;
import java.time.Instant;

/**
 * Which of the two links sends. They take turns by the clock, so that nodes need not agree on anything. The other link
 * gets a new key in the middle of its idle period, when no node sends through it, even if that node's clock is some
 * hours wrong. Pure.
 *
 * @param number counts periods since 1970
 */
record ActiveLink(long number, boolean mayRenewKey) {
    static final int LINKS = 2;

    private static final Duration LENGTH = Duration.ofHours(12);
    private static final Duration MARGIN = Duration.ofHours(4);

    static ActiveLink at(Instant now) {
        long second = now.getEpochSecond() % LENGTH.toSeconds();
        return new ActiveLink(
                now.getEpochSecond() / LENGTH.toSeconds(),
                second >= MARGIN.toSeconds() && second < LENGTH.minus(MARGIN).toSeconds());
    }

    int sending() {
        return (int) (number % LINKS);
    }

    int idle() {
        return (sending() + 1) % LINKS;
    }
}
