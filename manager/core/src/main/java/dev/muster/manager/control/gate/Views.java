package dev.muster.manager.control.gate;

import dev.muster.api.Task;
import dev.muster.http.HttpCaller;
import dev.muster.manager.node.usage.ClusterUsage;
import dev.muster.manager.node.usage.ServiceUsage;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.state.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What callers may read of this manager's own state, with or without a leader. Every role sees the whole cluster. Any
 * thread.
 */
public final class Views {
    /**
     * A part of the cluster.
     *
     * @param key differs for scopes that show different things
     * @param filter takes out of a state what is not in the scope
     */
    public record Scope(String key, UnaryOperator<ClusterState> filter) {
        public static final Scope CLUSTER = new Scope("cluster", UnaryOperator.identity());
    }

    private final Supplier<ClusterState> state;
    private final ClusterUsage usage;
    private final Function<HttpCaller, Scope> scopes;

    public Views(Supplier<ClusterState> state, ClusterUsage usage) {
        this(state, usage, _ -> Scope.CLUSTER);
    }

    public Views(Supplier<ClusterState> state, ClusterUsage usage, Function<HttpCaller, Scope> scopes) {
        this.state = state;
        this.usage = usage;
        this.scopes = scopes;
    }

    public View of(HttpCaller caller) {
        return new View(scopes.apply(caller));
    }

    /** The cluster as one caller sees it. Each method reads it anew. */
    public final class View {
        private final Scope scope;

        private View(Scope scope) {
            this.scope = scope;
        }

        /** What is made from this view may be shared only with views that have the same key. */
        public String key() {
            return scope.key();
        }

        /** Includes the audit log. */
        public ClusterState state() {
            return scope.filter().apply(state.get());
        }

        public UsageView usage() {
            return usage.latest();
        }

        /** The last 24 hours of a node of {@link #state}. */
        public List<ClusterUsage.Point> nodeHistory(String nodeId) {
            return usage.history(nodeId);
        }

        /** The last 24 hours of services of {@link #state}, or of {@link ServiceUsage#ALL_ROUTES}. Each id has an entry. */
        public Map<String, ServiceUsage> serviceHistory(List<String> ids) {
            return usage.services(ids);
        }

        /** The recent usage of tasks of {@link #state}, by task id. */
        public Map<String, List<ClusterUsage.TaskPoint>> usageHistory(List<Task> tasks) {
            return usage.history(tasks);
        }
    }
}
