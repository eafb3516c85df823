package dev.muster.manager.consensus.peer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A scripted log of epoch 7, with the voters a, b and c. Any thread may read; one thread writes and waits. */
final class ScriptedReadLog implements ReadLog {
    private final String member;

    final AtomicInteger announcements = new AtomicInteger();

    volatile long term = 3;
    volatile long leadingTerm;
    volatile long committed = 10;
    volatile List<Set<String>> voters = List.of(Set.of("a", "b", "c"));

    /** Those of the others who give a sign of life. */
    volatile Set<String> there = Set.of();

    /** The last entry that is in the state. */
    long applied = 10;

    /** What happens while somebody waits for an entry, one for each time. Waiting takes no time. */
    final Deque<Runnable> meanwhile = new ArrayDeque<>();

    ScriptedReadLog(String member) {
        this.member = member;
    }

    @Override
    public long epoch() {
        return 7;
    }

    @Override
    public String member() {
        return member;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long leadingTerm() {
        return leadingTerm;
    }

    @Override
    public long committedIndex() {
        return committed;
    }

    @Override
    public void announceCommitted() {
        announcements.incrementAndGet();
    }

    @Override
    public List<Set<String>> voters() {
        return voters;
    }

    @Override
    public boolean awaitApplied(long index, Duration atMost) {
        if (applied < index && !meanwhile.isEmpty()) {
            meanwhile.remove().run();
        }
        return applied >= index;
    }

    @Override
    public void ask(String other, Consumer<Boolean> heard) {
        heard.accept(there.contains(other));
    }

    @Override
    public String address(String other) {
        return other + ":2378";
    }
}
