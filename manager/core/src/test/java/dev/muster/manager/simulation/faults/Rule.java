package dev.muster.manager.simulation.faults;

/** The invariants that must hold under any fault. */
enum Rule {
    /** All managers apply the same log, and it always makes the same state. */
    ONE_LOG("managers agree on one log"),
    /** What was acknowledged is in the state from then on. */
    ACKNOWLEDGED("no acknowledged change is lost"),
    /** A read sees all that was acknowledged before it began. */
    READS("reads are linearizable"),
    /** Managers want no more tasks to run in a slot than the update order allows. */
    SLOTS("no more tasks are wanted in a slot than the update order allows"),
    /** Workers run no more containers for a slot than the update order allows. */
    CONTAINERS("no more containers run for a slot than the update order allows"),
    /** Also if its node is down: an old task never runs unfrozen once its successor has started. */
    ONE_WRITER("a service with muster.failover never has two writers"),
    /** From the beginning of the copy to the last write, unless a manager's clock was wrong. */
    LOSS("a failover loses no more than its label allows"),
    /** The loss of daemons, of the managers' hosts or of any one other host freezes nothing, and no freeze lasts. */
    FREEZES("no task is frozen without need"),
    /** In a cluster that is otherwise healthy. */
    FAILOVERS("a service fails over when its host loses power"),
    /** Observed and desired states only grow. */
    FORWARD("observed state never goes backwards"),
    /** No address of a network is held twice. */
    ADDRESSES("addresses are unique"),
    /** No published port is held twice. */
    PORTS("published ports are unique"),
    /** A job has no more tasks under way than it allows. */
    JOBS("a job has no more tasks at a time than it allows"),
    /** The memory that active tasks reserve is available. */
    MEMORY("memory that is reserved is there"),
    /** The CPUs that active tasks reserve are available. */
    CPUS("cpus that are reserved are there"),
    /** The counted resources that active tasks reserve are available. */
    GENERIC_RESOURCES("generic resources that are held are there"),
    /** A named resource is held by one task only. */
    NAMED_RESOURCES("no two tasks hold the same named resource"),
    /** A task is given to a node whose architecture its image has. */
    PLATFORMS("no task is assigned to a node that cannot run it"),
    /** Within a leadership, and from one to the next, workers are told in order. */
    GENERATIONS("generations of assignments grow"),
    /** Also at a change of leader, and while the node's agent restarts. */
    CLONES("a clone takes over no node that is not down"),
    /** Within a term, a job never runs twice at once for a key. */
    ONE_RUN("a key of a job has one run at a time"),
    /** After the faults, the route has a certificate. */
    CERTIFICATES("each route gets a certificate"),
    /** After the faults, the newest digest and the newest commit are deployed. */
    FOLLOWING("followed tags and branches are deployed"),
    /** After the faults, the login has the registry's new password. */
    LOGINS("logins are renewed"),
    /** A message leaves the queue only after the webhook has got it, and in the end each has left it. */
    NOTIFICATIONS("each notification is delivered at least once, and in order"),
    /** When all is well again, the cluster comes to rest as it should be. */
    CONVERGENCE("a healed cluster converges within its bound");

    private final String text;

    Rule(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
