package dev.muster.manager.consensus.peer;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** This manager's member of the group, as reads need it. Raft is behind it. Any thread. */
public interface ReadLog {
    /** The epoch of this member's Raft group. */
    long epoch();

    /** This member's own name. */
    String member();

    /** The newest term that it has heard of. */
    long term();

    /** The term in which it leads, once its state has everything that was committed before; 0 if it does not. */
    long leadingTerm();

    /** The last entry that it knows to be committed. */
    long committedIndex();

    /**
     * While it leads: announces the current commit index to the others. The announcement may be missed, so a caller
     * that still waits asks again.
     */
    void announceCommitted();

    /** The names of the voting members: a majority of each set has to agree. */
    List<Set<String>> voters();

    /** Waits until the state has that entry; false if it does not in that time. */
    boolean awaitApplied(long index, Duration atMost) throws InterruptedException;

    /**
     * Asks another member for a sign of life, and returns immediately; {@code heard} is called once, within seconds,
     * with whether the member answered.
     */
    void ask(String member, Consumer<Boolean> heard);

    /** HOST:PORT of a member's Raft; empty if it is in the group no longer. */
    String address(String member);
}
