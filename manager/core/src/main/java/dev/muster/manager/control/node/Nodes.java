package dev.muster.manager.control.node;

import dev.muster.api.ApproveNodeRequest;
import dev.muster.api.ApproveNodeResponse;
import dev.muster.api.Cluster;
import dev.muster.api.GetNodeProgressRequest;
import dev.muster.api.GetNodeProgressResponse;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.GetNodeResponse;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListNodesResponse;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeSpec;
import dev.muster.api.NodeState;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.RemoveNodeResponse;
import dev.muster.api.RemovedNode;
import dev.muster.api.RenewalApproval;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.UpdateNodeResponse;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.control.image.Copies;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.request.VersionCheck;
import dev.muster.manager.service.placement.HostAnswers;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.Fences;
import dev.muster.manager.service.volume.Leases;
import dev.muster.manager.service.volume.VolumeHolder;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.NodeRenewal;
import dev.muster.manager.state.settings.ClusterSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Set;

/** Lists, updates and removes nodes. Nodes are created by joining. */
public final class Nodes {
    private static final Set<String> FILTERS = Set.of("id", "name", "label", "node.label", "role", "membership");
    private static final Set<String> ROLES = Set.of("manager", "worker");
    private static final Set<String> MEMBERSHIPS = Set.of("accepted", "pending");

    /**
     * A removed worker is told that it was removed for the current certificate lifetime, plus this margin for wrong
     * clocks. If its certificate lives longer, it is still refused after that, as an unknown node.
     */
    private static final Duration REMOVED_MARGIN = Duration.ofDays(7);

    /**
     * How many removed former managers are remembered without expiry (about 40 KB); the oldest are dropped first. They
     * do not expire because the Raft port accepts unknown ids, and the lifetime of a certificate from an external
     * authority is unknown.
     */
    static final int MAX_FORMER_MANAGERS = 1000;

    /** Longer than a demotion takes if a majority answers. */
    private static final Duration DEMOTION = Duration.ofSeconds(20);

    private final Transactions transactions;
    private final InstantSource clock;

    public Nodes(Transactions transactions, InstantSource clock) {
        this.transactions = transactions;
        this.clock = clock;
    }

    public GetNodeProgressResponse progress(GetNodeProgressRequest request) {
        var state = transactions.read();
        return new NodeProgress(
                        state,
                        Lookup.node(state, request.getId()),
                        Timestamps.instant(request.getSince()),
                        clock.instant())
                .response();
    }

    public GetNodeResponse get(GetNodeRequest request) {
        return GetNodeResponse.newBuilder()
                .setNode(Lookup.node(transactions.read(), request.getId()))
                .build();
    }

    public ListNodesResponse list(ListNodesRequest request) {
        var filters = Filters.of(request.getFiltersList(), FILTERS);
        var response = ListNodesResponse.newBuilder();
        for (var node : filters.withId(transactions.read().nodes())) {
            if (filters.namePrefix("name", node.getDescription().getHostname())
                    && filters.labels("label", node.getDescription().getEngineLabelsMap())
                    && filters.labels(
                            "node.label", node.getSpec().getAnnotations().getLabelsMap())
                    && filters.word("role", LetterCase.word(node.getRole(), "ROLE_"), ROLES)
                    && filters.word("membership", "accepted", MEMBERSHIPS)) {
                response.addNodes(node);
            }
        }
        return response.build();
    }

    public UpdateNodeResponse update(UpdateNodeRequest request) {
        check(request.getSpec());
        var written = transactions.write("UpdateNode", Node.class, (state, changes) -> {
            var node = Lookup.node(state, request.getId());
            VersionCheck.require(request.getVersion(), node.getMeta(), node.getSpecChangedAfter());
            ControlFailure.check(LabelPlace.NODE.refusal(
                    request.getSpec().getAnnotations().getLabelsMap(),
                    node.getSpec().getAnnotations().getLabelsMap()));
            if (request.getSpec().getRole() == NodeRole.ROLE_WORKER
                    && node.getSpec().getRole() != NodeRole.ROLE_WORKER) {
                ManagerQuorum.requireDemotion(state, node).forEach(changes::require);
                Copies.requireOthers(state, node.getId()).forEach(changes::require);
            }
            var changed = node.toBuilder()
                    .setDrainedAfter(NodeEligibility.isDrained(node) ? node.getDrainedAfter() : state.version())
                    .setSpec(request.getSpec())
                    .setSpecChangedAfter(node.getMeta().getVersion())
                    .build();
            changes.update(changed);
            if (!request.getSpec()
                    .getAnnotations()
                    .getLabelsMap()
                    .equals(node.getSpec().getAnnotations().getLabelsMap())) {
                ChangeReport.requireAccepted(Consequences.ofNodeLabels(state, changes));
            }
            return changed;
        });
        // Falls back to the node as it was written, if it has been removed since.
        return UpdateNodeResponse.newBuilder()
                .setNode(transactions.afterwards().node(written.getId()).orElse(written))
                .build();
    }

    private static void check(NodeSpec spec) {
        for (var key : spec.getAnnotations().getLabelsMap().keySet()) {
            if (key.isBlank()) {
                throw ControlFailure.invalid("a node label needs a name");
            }
        }
        ControlFailure.check(LabelPlace.NODE.problem(spec.getAnnotations().getLabelsMap()));
        switch (spec.getAvailability()) {
            case AVAILABILITY_ACTIVE, AVAILABILITY_PAUSE, AVAILABILITY_DRAIN -> {}
            case UNRECOGNIZED -> throw ControlFailure.invalid("invalid Availability");
        }
        switch (spec.getRole()) {
            case ROLE_WORKER, ROLE_MANAGER -> {}
            case UNRECOGNIZED -> throw ControlFailure.invalid("invalid Role");
        }
    }

    /** Lets a node renew a certificate that is too old. Never one that works: only a copy of its disk would gain. */
    public ApproveNodeResponse approve(ApproveNodeRequest request) {
        return transactions.commit("ApproveNode", (state, changes) -> {
            var node = Lookup.exactNode(state, request.getId());
            var now = clock.instant();
            if (node.getStatus().getState() == NodeState.NODE_READY && !NodeRenewal.hasExpired(node, now)) {
                throw ControlFailure.precondition(
                        "node " + request.getId() + " is ready and has a valid certificate: it needs no approval");
            }
            var approval = RenewalApproval.newBuilder()
                    .setUntil(Timestamps.of(now.plus(NodeRenewal.APPROVAL)))
                    .setCertificateExpiresAt(node.getDescription().getCertificateExpiresAt());
            changes.update(node.toBuilder().setRenewalApproval(approval).build());
            return ApproveNodeResponse.newBuilder()
                    .setUntil(approval.getUntil())
                    .build();
        });
    }

    /** Waits for a manager that was just demoted: it has to leave the Raft group before it can be removed. */
    public RemoveNodeResponse remove(RemoveNodeRequest request) {
        var asked = Lookup.exactNode(transactions.read(), request.getId());
        if (asked.getSpec().getRole() == NodeRole.ROLE_WORKER) {
            transactions.await(
                    state -> !state.node(asked.getId())
                            .map(Node::hasManagerStatus)
                            .orElse(false),
                    DEMOTION);
        }
        transactions.commit("RemoveNode", (state, changes) -> {
            var node = Lookup.exactNode(state, request.getId());
            if (node.hasManagerStatus()) {
                throw ControlFailure.precondition("node " + node.getId()
                        + " is a cluster manager and is a member of the raft cluster. It must be demoted to worker"
                        + " before removal");
            }
            if (!request.getForce() && node.getStatus().getState() == NodeState.NODE_READY) {
                throw ControlFailure.precondition("node " + node.getId() + " is not down and can't be removed");
            }
            var reach = HostAnswers.of(state, node.getId());
            var writers = state.tasksByNode(node.getId()).values().stream()
                    .filter(task -> TaskStates.holds(task)
                            && (task.hasFence() || Leases.protects(state, task) || VolumeHolder.holdsAny(state, task)))
                    .toList();
            if (!request.getForce() && reach.isAlive() && !writers.isEmpty()) {
                throw ControlFailure.precondition(
                        "node " + node.getId() + " is down, but " + reach.text() + ". " + Fences.services(writers)
                                + " may still take writes there: switch the host off and try again after 15 seconds, or add --force");
            }
            var guarded = writers.stream()
                    .filter(task -> Leases.blocksSlot(state, task))
                    .toList();
            if (!request.getForce() && !guarded.isEmpty()) {
                throw ControlFailure.precondition(
                        "node " + node.getId() + " is down, but a task of " + Fences.services(guarded)
                                + " has not failed over, and is not known to be frozen: see `muster status`. To remove the node all the same, switch its host off and add --force");
            }
            orphan(state, node, changes);
            changes.delete(node);
            state.cluster().ifPresent(cluster -> changes.update(refusing(cluster, node)));
            return node.getId();
        });
        return RemoveNodeResponse.getDefaultInstance();
    }

    private void orphan(ClusterState state, Node node, ChangeSetBuilder changes) {
        for (var task : state.tasksByNode(node.getId()).values()) {
            if (!TaskStates.ended(task)) {
                var orphan = task.toBuilder();
                orphan.getStatusBuilder()
                        .setState(TaskState.TASK_ORPHANED)
                        .setTimestamp(Timestamps.of(clock.instant()))
                        .setMessage("Task belonged to a node that has been deleted")
                        .setAppliedAt(Timestamps.of(clock.instant()));
                changes.update(orphan.build());
            }
        }
    }

    /**
     * The cluster with the node added to the list of removed nodes, whose certificates are refused. Obsolete entries
     * are dropped.
     */
    private Cluster refusing(Cluster cluster, Node node) {
        var now = clock.instant();
        var removed = RemovedNode.newBuilder().setNodeId(node.getId());
        if (node.getRole() != NodeRole.ROLE_MANAGER && !node.hasDemotedAt()) {
            removed.setExpiresAt(Timestamps.of(now.plus(ClusterSettings.certificateLifetime(cluster.getSpec()))
                    .plus(REMOVED_MARGIN)));
        }
        var all = new ArrayList<>(cluster.getRemovedNodesList());
        all.add(removed.build());
        var managers = all.stream().filter(entry -> !entry.hasExpiresAt()).toList();
        return cluster.toBuilder()
                .clearRemovedNodes()
                .addAllRemovedNodes(
                        managers.subList(Math.max(0, managers.size() - MAX_FORMER_MANAGERS), managers.size()))
                .addAllRemovedNodes(all.stream()
                        .filter(RemovedNode::hasExpiresAt)
                        .filter(entry ->
                                Timestamps.instant(entry.getExpiresAt()).isAfter(now))
                        .toList())
                .build();
    }
}
