package dev.muster.node.host;

import java.util.Optional;

/**
 * Decides when the daemon's heap is collected in full, and how much room it gets then. The serial collector sizes its generations only in a
 * full collection, and does none until the heap is at its maximum. Left alone, it would keep the tiny young generation of an idle daemon
 * under load, and would never return the garbage of a burst. One thread, which calls it once a second.
 */
final class HeapPlan {
    /** How much free room a collection leaves. */
    enum Room {
        /** For an idle daemon: as little as possible. */
        TIGHT,
        /** For a busy one: a young generation in which buffered data dies before it is copied. */
        WIDE
    }

    private static final long MIB = 1 << 20;

    /** An idle daemon stays below this. */
    private static final long IDLE_BYTES = 48 * MIB;

    /** The largest young generation, and some garbage in the old one. */
    private static final long WIDE_BYTES = 96 * MIB;

    /** With more live objects, the pause of a full collection could start an election. Such a heap is left to the JVM. */
    private static final long MAX_LIVE_BYTES = 64 * MIB;

    /** A second in which less is allocated is a quiet one. */
    private static final long BUSY_BYTES = 4 * MIB;

    /** Scrapes and other periodic work must not shrink and widen the heap in turns. */
    static final int QUIET_SECONDS = 300;

    private Room room = Room.TIGHT;
    private long live;
    private long usedBefore;
    private int quietSeconds;

    /** The collection that is due, if any. */
    Optional<Room> next(long usedBytes) {
        quietSeconds = usedBytes - usedBefore >= BUSY_BYTES ? 0 : Math.min(QUIET_SECONDS, quietSeconds + 1);
        usedBefore = usedBytes;
        live = Math.min(live, usedBytes);
        if (live > MAX_LIVE_BYTES) {
            return Optional.empty();
        }
        long limit = room == Room.TIGHT ? Math.max(IDLE_BYTES, live * 3 / 2) : 2 * live + WIDE_BYTES;
        if (usedBytes > limit) {
            return Optional.of(Room.WIDE);
        }
        return room == Room.WIDE && quietSeconds == QUIET_SECONDS ? Optional.of(Room.TIGHT) : Optional.empty();
    }

    /** Notes a collection, and the bytes that survived it. */
    void collected(Room given, long liveBytes) {
        room = given;
        live = liveBytes;
        usedBefore = liveBytes;
        quietSeconds = 0;
    }
}
