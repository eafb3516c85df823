package dev.muster.life;

/** What can happen in a life. {@link Events} applies them. */
enum EventKind {
    TASK_EXITS,
    TASK_IS_KILLED,
    TASK_IS_UNHEALTHY,
    TASK_IS_PAUSED,
    UPDATE,
    UPDATE_THAT_CANNOT_WORK,
    ROLLBACK,
    NEW_SECRET,
    SCALE,
    CREATE_AGAIN,
    REDEPLOY,
    DRAIN,
    DAEMON_RESTARTS,
    DAEMON_IS_KILLED,
    LEADER_CHANGES,
    POWER_CUT,
    ROUTE_IS_RENAMED,
    /** A commit of a followed stack is deployed, and then rolled back as a whole. */
    STACK_GOES_BACK,
    /** The worker is cut from the leader, and its containerd hangs meanwhile. */
    WORKER_FAILS_IN_PART,
    /** Docker's client ends the ledger's backups, and services go back to an earlier secret: see {@link Losses}. */
    CHANGES_TAKE_AWAY,
    /** An unhealthy task is kept, and two hosts with members of one service are drained: see {@link Maintenance}. */
    MEMBERS_ARE_KEPT,
    /** One of the {@link LedgerEvents}. A round has as many as there are. */
    LEDGER
}
