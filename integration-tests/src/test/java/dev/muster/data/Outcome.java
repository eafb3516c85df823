package dev.muster.data;

/** A cell of the table. Unless it says otherwise, the command succeeds, and no two tasks of the service ever run together. */
enum Outcome {
    /** A new task goes on with the files. */
    KEEPS,
    /** The same, on the other host. */
    MOVES,
    /** A new task starts without the earlier files. */
    EMPTY,
    /** The same, but with what its host has from a second replica, if anything. */
    OTHER,
    /** The task that ran before goes on with its files. */
    SAME,
    /** The same, and the command fails, names the way forward and changes nothing. */
    REFUSED,
    /** No new task starts, and the managers say why. */
    WAITS,
    /** No task runs. */
    NONE,
    /** Two tasks run, and one of them has the files. */
    TWO,
    /** One task remains, and it has the files. */
    ONE,
    /** As in Docker Swarm: all replicas run on hosts that are in service, with the files of their image. */
    RUNS,
    /** The same, and a new task has run beside the one that it replaced. */
    OVERLAPS
}
