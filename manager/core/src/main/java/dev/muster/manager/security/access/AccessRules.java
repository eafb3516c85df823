package dev.muster.manager.security.access;

import dev.muster.api.BlobsGrpc;
import dev.muster.api.ControlGrpc;
import dev.muster.api.DispatcherGrpc;
import dev.muster.api.LeadersGrpc;
import dev.muster.api.LogBrokerGrpc;
import dev.muster.api.MembershipGrpc;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.NodeChannelGrpc;
import dev.muster.api.ProposalsGrpc;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.TransferGrpc;
import dev.muster.api.UsagesGrpc;
import io.grpc.MethodDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The permissions for the gRPC calls between nodes. A call that is not listed is refused for everybody. Pure.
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
        MANAGERS_EARLY
    }

    private static final Map<String, Rule> RULES = rules();

    /** The services that an agent can use only at the leader. Every manager serves certificates and images itself. */
    private static final Set<String> OF_SESSIONS =
            Set.of(DispatcherGrpc.SERVICE_NAME, LogBrokerGrpc.SERVICE_NAME, NodeChannelGrpc.SERVICE_NAME);

    private AccessRules() {}

    /** The rule of a call by its full name, such as {@code muster.v1.Dispatcher/Session}; empty if there is none. */
    public static Optional<Rule> of(String name) {
        return Optional.ofNullable(RULES.get(name));
    }

    /** Whether a manager may make this call for another node. */
    public static boolean mayBeRelayed(String name) {
        return RULES.get(name) == Rule.ANY_NODE && OF_SESSIONS.contains(MethodDescriptor.extractFullServiceName(name));
    }

    public static Map<String, Rule> all() {
        return RULES;
    }

    private static Map<String, Rule> rules() {
        var rules = new HashMap<String, Rule>();
        put(rules, Rule.ANYONE, NodeCaGrpc.getRootCertificateMethod(), NodeCaGrpc.getIssueCertificateMethod());
        put(rules, Rule.ANYONE, NodeCaGrpc.getReadClockMethod());
        // These check the signature of a node's key themselves.
        put(rules, Rule.ANYONE, NodeCaGrpc.getRecoverCertificateMethod(), NodeCaGrpc.getReportClockMethod());
        put(
                rules,
                Rule.ANY_NODE,
                DispatcherGrpc.getSessionMethod(),
                DispatcherGrpc.getHeartbeatMethod(),
                DispatcherGrpc.getAnnounceRestartMethod(),
                DispatcherGrpc.getAttachContainersMethod(),
                DispatcherGrpc.getReportStorageWorkMethod(),
                DispatcherGrpc.getReportCsiWorkMethod(),
                DispatcherGrpc.getReportVolumesMethod(),
                DispatcherGrpc.getFindSourceMethod(),
                DispatcherGrpc.getReportLayersMethod(),
                DispatcherGrpc.getAssignmentsMethod(),
                DispatcherGrpc.getUpdateTaskStatusMethod(),
                DispatcherGrpc.getUpdateNodeDescriptionMethod());
        put(rules, Rule.ANY_NODE, LogBrokerGrpc.getSubscriptionsMethod(), LogBrokerGrpc.getPublishMethod());
        put(rules, Rule.ANY_NODE, MembershipGrpc.getEpochMethod(), LeadersGrpc.getWatchMethod());
        put(rules, Rule.MANAGERS, MembershipGrpc.getJoinRaftMethod());
        put(rules, Rule.MANAGERS_EARLY, MembershipGrpc.getKeepDataKeysMethod(), MembershipGrpc.getMoveManagerMethod());
        put(rules, Rule.MANAGERS, ProposalsGrpc.getProposeMethod(), ProposalsGrpc.getWithdrawMethod());
        put(rules, Rule.MANAGERS, ReadsGrpc.getReadIndexMethod(), BlobsGrpc.getCopyMethod());
        put(rules, Rule.MANAGERS_EARLY, ReadsGrpc.getTermMethod());
        put(rules, Rule.MANAGERS, ControlGrpc.getServiceLogsMethod());
        put(
                rules,
                Rule.MANAGERS,
                UsagesGrpc.getLatestUsageMethod(),
                UsagesGrpc.getUsageHistoryMethod(),
                UsagesGrpc.getServiceUsageMethod(),
                UsagesGrpc.getTaskUsageHistoryMethod());
        put(rules, Rule.MANAGERS, NodeChannelGrpc.getOpenMethod());
        put(rules, Rule.ANY_NODE, NodeChannelGrpc.getListenMethod(), NodeChannelGrpc.getAcceptMethod());
        put(rules, Rule.ANY_NODE, TransferGrpc.getReadMethod(), BlobsGrpc.getReadMethod());
        return Map.copyOf(rules);
    }

    private static void put(Map<String, Rule> rules, Rule rule, MethodDescriptor<?, ?>... calls) {
        for (var call : calls) {
            rules.put(call.getFullMethodName(), rule);
        }
    }
}
