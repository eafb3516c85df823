package dev.muster.manager.access;

import dev.muster.api.ControlCalls;
import dev.muster.api.ControlGrpc;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.ExecGrpc;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.MembershipGrpc;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.NodeCalls;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.ProposalsGrpc;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.UsagesGrpc;
import dev.muster.rpc.Call;
import dev.muster.rpc.UserRole;
import io.grpc.MethodDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The permissions for every call that a daemon serves: calls between nodes over gRPC, and users' calls over HTTP, both
 * Muster's own and those of Docker's API. A call that is not listed is refused for everybody. Pure.
 */
public final class AccessRules {
    /** Says who may make a call. */
    public enum Rule {
        /** Every caller, including a joining node that has no certificate yet. */
        ANYONE,
        /** Every node: each runs an agent. */
        ANY_NODE,
        /** Managers only. */
        MANAGERS,
        /** Managers only; also allowed on a manager that is still joining the Raft group and knows no nodes yet. */
        MANAGERS_EARLY,
        /** Users with read access, and all higher roles. */
        VIEWERS,
        /** Users who may scale, restart and roll back, and all higher roles. */
        RESPONDERS,
        /** Users who may change what runs, and admins. */
        OPERATORS,
        /** Users who may do everything. */
        ADMINS;

        /** The lowest user role that is allowed; empty if the rule is for nodes. */
        public Optional<UserRole> user() {
            return switch (this) {
                case ANYONE, ANY_NODE, MANAGERS, MANAGERS_EARLY -> Optional.empty();
                case VIEWERS -> Optional.of(UserRole.VIEWER);
                case RESPONDERS -> Optional.of(UserRole.RESPONDER);
                case OPERATORS -> Optional.of(UserRole.OPERATOR);
                case ADMINS -> Optional.of(UserRole.ADMIN);
            };
        }
    }

    /** Muster's own calls by route. Filled while the rules are made. */
    private static final Map<String, Call<?, ?>> CALLS = new HashMap<>();

    private static final Map<String, Rule> RULES = rules();

    private AccessRules() {}

    /**
     * The rule of a gRPC call by its full name, {@code muster.v1.Dispatcher/Session}, or of an HTTP route by its method
     * and pattern, {@code GET /nodes/{id}}; empty if there is none.
     */
    public static Optional<Rule> of(String name) {
        return Optional.ofNullable(RULES.get(name));
    }

    /** Empty if the route is not one of Muster's own calls. */
    public static Optional<Call<?, ?>> call(String route) {
        return Optional.ofNullable(CALLS.get(route));
    }

    public static Map<String, Rule> all() {
        return RULES;
    }

    private static Map<String, Rule> rules() {
        var rules = new HashMap<String, Rule>();
        ofNodes(rules);
        ofViewers(rules);
        ofResponders(rules);
        ofOperators(rules);
        ofOperatorsOnANode(rules);
        ofOperatorsOnContainers(rules);
        ofAdmins(rules);
        return Map.copyOf(rules);
    }

    private static void ofNodes(Map<String, Rule> rules) {
        put(rules, Rule.ANYONE, NodeCaGrpc.getRootCertificateMethod(), NodeCaGrpc.getIssueCertificateMethod());
        put(
                rules,
                Rule.ANY_NODE,
                DispatcherGrpc.getSessionMethod(),
                DispatcherGrpc.getHeartbeatMethod(),
                DispatcherGrpc.getAnnounceRestartMethod(),
                DispatcherGrpc.getAttachContainersMethod(),
                DispatcherGrpc.getAssignmentsMethod(),
                DispatcherGrpc.getUpdateTaskStatusMethod(),
                DispatcherGrpc.getUpdateNodeDescriptionMethod());
        put(rules, Rule.ANY_NODE, LogBrokerGrpc.getSubscriptionsMethod(), LogBrokerGrpc.getPublishMethod());
        put(rules, Rule.ANY_NODE, MembershipGrpc.getEpochMethod());
        put(rules, Rule.MANAGERS, MembershipGrpc.getJoinRaftMethod());
        put(rules, Rule.MANAGERS_EARLY, MembershipGrpc.getKeepDataKeysMethod());
        put(rules, Rule.MANAGERS, ProposalsGrpc.getProposeMethod(), ProposalsGrpc.getWithdrawMethod());
        put(rules, Rule.MANAGERS, ReadsGrpc.getReadIndexMethod());
        put(rules, Rule.MANAGERS_EARLY, ReadsGrpc.getTermMethod());
        put(rules, Rule.MANAGERS, ControlGrpc.getServiceLogsMethod());
        put(
                rules,
                Rule.MANAGERS,
                UsagesGrpc.getLatestUsageMethod(),
                UsagesGrpc.getUsageHistoryMethod(),
                UsagesGrpc.getTaskUsageHistoryMethod());
        put(rules, Rule.MANAGERS, NodeChannelGrpc.getOpenMethod(), ExecGrpc.getAskMethod());
        put(rules, Rule.ANY_NODE, NodeChannelGrpc.getListenMethod(), NodeChannelGrpc.getAcceptMethod());
        put(rules, Rule.ANY_NODE, ExecGrpc.getServeMethod());
    }

    private static void ofViewers(Map<String, Rule> rules) {
        put(
                rules,
                Rule.VIEWERS,
                ControlCalls.getCluster(),
                ControlCalls.getNode(),
                ControlCalls.listNodes(),
                ControlCalls.getService(),
                ControlCalls.listServices(),
                ControlCalls.serviceLogs(),
                ControlCalls.serviceHistory(),
                ControlCalls.getTask(),
                ControlCalls.listTasks(),
                ControlCalls.getSecret(),
                ControlCalls.listSecrets(),
                ControlCalls.getConfig(),
                ControlCalls.listConfigs(),
                ControlCalls.getNetwork(),
                ControlCalls.listNetworks(),
                ControlCalls.listVolumes(),
                NodeCalls.nodeInfo(),
                NodeCalls.version());
        put(rules, Rule.VIEWERS, """
            GET /_ping
            HEAD /_ping
            GET /version
            GET /info
            GET /system/df
            GET /metrics
            GET /metrics/containers
            GET /metrics/host
            GET /sd
            GET /events
            GET /nodes
            GET /nodes/{id}
            GET /services
            GET /services/{id}
            GET /services/{id}/logs
            GET /tasks
            GET /tasks/{id}
            GET /tasks/{id}/logs
            GET /secrets
            GET /secrets/{id}
            GET /configs
            GET /configs/{id}
            GET /networks
            GET /networks/{id}
            GET /volumes
            GET /volumes/{id}
            GET /images/json
            GET /images/search
            GET /images/{name...}/json
            GET /images/{name...}/history
            GET /containers/json
            GET /containers/{id}/json
            GET /containers/{id}/logs
            GET /containers/{id}/stats
            GET /containers/{id}/changes
            GET /exec/{id}/json
            GET /view/{page...}
            GET /lines
            POST /logout
            """);
    }

    /** The handlers of updates let a responder change only the number of tasks, and force a restart. */
    private static void ofResponders(Map<String, Rule> rules) {
        put(rules, Rule.RESPONDERS, ControlCalls.updateService(), ControlCalls.pauseUpdate());
        put(rules, Rule.RESPONDERS, """
            POST /services/{id}/update
            POST /do/scale
            POST /do/restart
            POST /do/restart-services
            POST /do/rollback
            POST /do/pause
            POST /do/resume
            """);
    }

    private static void ofOperators(Map<String, Rule> rules) {
        put(
                rules,
                Rule.OPERATORS,
                ControlCalls.createService(),
                ControlCalls.removeService(),
                ControlCalls.createSecret(),
                ControlCalls.updateSecret(),
                ControlCalls.removeSecret(),
                ControlCalls.createConfig(),
                ControlCalls.updateConfig(),
                ControlCalls.removeConfig(),
                ControlCalls.createNetwork(),
                ControlCalls.removeNetwork(),
                ControlCalls.removeVolume(),
                ControlCalls.applyStack(),
                ControlCalls.removeStack(),
                ControlCalls.exec(),
                NodeCalls.createContainer());
        // The daemon contacts registries on behalf of the caller.
        put(rules, Rule.OPERATORS, """
            POST /services/create
            DELETE /services/{id}
            POST /secrets/create
            POST /secrets/{id}/update
            DELETE /secrets/{id}
            POST /configs/create
            POST /configs/{id}/update
            DELETE /configs/{id}
            POST /networks/create
            DELETE /networks/{id}
            POST /networks/prune
            POST /networks/{id}/connect
            POST /networks/{id}/disconnect
            GET /distribution/{name...}/json
            POST /terminal/{task}
            POST /typed/{shell}
            POST /resized/{shell}
            POST /do/preview
            POST /do/deploy
            POST /do/remove-service
            POST /do/change
            POST /do/reveal
            POST /do/remove-services
            POST /do/remove-stack
            POST /do/create-network
            POST /do/remove-network
            POST /do/volume-size
            POST /do/remove-volume
            POST /do/create-secret
            POST /do/replace-secret
            POST /do/remove-secret
            POST /do/create-config
            POST /do/replace-config
            POST /do/remove-config
            POST /auth
            """);
    }

    /** Operators' routes for the images and volumes of the node that is asked. */
    private static void ofOperatorsOnANode(Map<String, Rule> rules) {
        put(rules, Rule.OPERATORS, """
            POST /volumes/create
            DELETE /volumes/{id}
            POST /volumes/prune
            POST /images/create
            POST /images/load
            POST /images/prune
            GET /images/get
            GET /images/{name...}/get
            POST /images/{name...}/push
            POST /images/{name...}/tag
            DELETE /images/{name...}
            POST /build/prune
            """);
    }

    /** Operators' routes for containers: processes reveal their environment, and files may be secret. */
    private static void ofOperatorsOnContainers(Map<String, Rule> rules) {
        put(rules, Rule.OPERATORS, """
            GET /containers/{id}/top
            GET /containers/{id}/archive
            HEAD /containers/{id}/archive
            PUT /containers/{id}/archive
            GET /containers/{id}/export
            POST /containers/{id}/wait
            POST /containers/{id}/attach
            POST /containers/{id}/exec
            POST /exec/{id}/start
            POST /exec/{id}/resize
            POST /containers/{id}/kill
            POST /containers/{id}/stop
            POST /containers/{id}/restart
            POST /containers/{id}/pause
            POST /containers/{id}/unpause
            POST /containers/{id}/resize
            POST /containers/{id}/start
            POST /containers/create
            POST /containers/prune
            POST /containers/{id}/rename
            POST /containers/{id}/update
            DELETE /containers/{id}
            POST /commit
            POST /build
            POST /session
            POST /grpc
            GET /plugins
            GET /plugins/{rest...}
            POST /plugins/{rest...}
            DELETE /plugins/{rest...}
            GET /containers/{id}/checkpoints
            POST /containers/{id}/checkpoints
            DELETE /containers/{id}/checkpoints/{checkpoint}
            GET /containers/{id}/attach/ws
            """);
    }

    private static void ofAdmins(Map<String, Rule> rules) {
        put(
                rules,
                Rule.ADMINS,
                ControlCalls.updateCluster(),
                ControlCalls.getUnlockKey(),
                ControlCalls.updateNode(),
                ControlCalls.removeNode(),
                ControlCalls.createClient(),
                ControlCalls.listClients(),
                ControlCalls.removeClient(),
                ControlCalls.listAudit(),
                ControlCalls.createUser(),
                ControlCalls.listUsers(),
                ControlCalls.updateUser(),
                ControlCalls.removeUser(),
                NodeCalls.init(),
                NodeCalls.join(),
                NodeCalls.leave(),
                NodeCalls.unlock(),
                NodeCalls.backup(),
                NodeCalls.restore(),
                NodeCalls.restoreUpload(),
                NodeCalls.dashboard());
        // GET /swarm has the join tokens.
        put(rules, Rule.ADMINS, """
            GET /swarm
            POST /swarm/update
            GET /swarm/unlockkey
            POST /swarm/init
            POST /swarm/join
            POST /swarm/leave
            POST /swarm/unlock
            POST /nodes/{id}/update
            POST /do/availability
            POST /do/node-label
            POST /do/node-unlabel
            POST /do/node-role
            POST /do/remove-node
            POST /do/join-commands
            POST /do/rotate-token
            POST /do/rotate-root
            POST /do/settings
            POST /do/add-user
            POST /do/invite
            POST /do/user-role
            POST /do/sign-out
            POST /do/remove-user
            GET /view/users
            GET /view/users/{user}
            GET /view/audit
            DELETE /nodes/{id}
            """);
    }

    private static void put(Map<String, Rule> rules, Rule rule, MethodDescriptor<?, ?>... calls) {
        for (var call : calls) {
            rules.put(call.getFullMethodName(), rule);
        }
    }

    private static void put(Map<String, Rule> rules, Rule rule, Call<?, ?>... calls) {
        for (var call : calls) {
            rules.put("POST " + call.path(), rule);
            CALLS.put("POST " + call.path(), call);
        }
    }

    private static void put(Map<String, Rule> rules, Rule rule, String routes) {
        routes.lines().forEach(route -> rules.put(route, rule));
    }
}
