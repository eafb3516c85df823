package dev.muster.manager.node.dispatcher;

import dev.muster.api.Generation;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Numbers what is sent under one leadership: each message to any agent has a higher number than all earlier messages.
 * Any thread.
 */
final class Generations {
    private final long epoch;
    private final long term;
    private final AtomicLong last = new AtomicLong();

    Generations(long epoch, long term) {
        this.epoch = epoch;
        this.term = term;
    }

    Generation next() {
        return Generation.newBuilder()
                .setEpoch(epoch)
                .setTerm(term)
                .setNumber(last.incrementAndGet())
                .build();
    }

    /** Whether the generation belongs to this leadership. */
    boolean own(Generation generation) {
        return generation.getEpoch() == epoch && generation.getTerm() == term;
    }
}
