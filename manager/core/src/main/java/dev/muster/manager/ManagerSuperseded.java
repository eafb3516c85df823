package dev.muster.manager;

/**
 * The cluster has continued without this manager's Raft group. This manager must not lead any more, and takes the role
 * that the other managers give it.
 */
public final class ManagerSuperseded extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ManagerSuperseded() {
        super("the cluster was re-created on another manager (swarm init --force-new-cluster, or swarm restore):"
                + " this node is no longer one of its managers; promote it there to make it a manager again");
    }
}
