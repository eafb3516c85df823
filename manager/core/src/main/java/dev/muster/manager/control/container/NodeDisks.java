package dev.muster.manager.control.container;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.Kind;
import dev.muster.api.Node;
import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeItem;
import dev.muster.api.NodeState;
import dev.muster.api.PlanPruneRequest;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.PrunePlan;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.api.node.NodeItems;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * The containers, images and volumes of a node, and their clean-up. The node knows what its containers use, and the
 * manager knows what services name: both check an item before it is removed. Any thread; throws {@link ControlFailure}.
 */
public final class NodeDisks {
    /** Long enough to count or delete a million files. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Each request holds a call to the leader, as in {@link Execs}. */
    private static final int MAX = 20;

    /** More items are spread over several audit entries. */
    private static final int SUBJECTS = 15;

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final Semaphore permits = new Semaphore(MAX);

    public NodeDisks(Transactions transactions, NodeChannel nodes) {
        this.transactions = transactions;
        this.nodes = nodes;
    }

    /** The node may answer with a recent measurement. */
    public NodeContents contents(NodeContentsRequest request) {
        var node = Lookup.node(transactions.read(), request.getNode());
        return request.getNetworks() ? networks(node) : contents(node, false);
    }

    private NodeContents networks(Node node) {
        return ask(
                node,
                NodeCall.CONTENTS,
                NodeContentsRequest.newBuilder().setNetworks(true).build());
    }

    private NodeContents contents(Node node, boolean fresh) {
        var answer = ask(
                node,
                NodeCall.CONTENTS,
                NodeContentsRequest.newBuilder().setFresh(fresh).build());
        var needs = new ServiceNeeds(transactions.read(), node.getId());
        return answer.toBuilder()
                .clearItems()
                .addAllItems(answer.getItemsList().stream().map(needs::marked).toList())
                .build();
    }

    public PrunePlan plan(PlanPruneRequest request) {
        return PrunePlans.of(contents(Lookup.exactNode(transactions.read(), request.getNode()), true), request);
    }

    /** Skips an item that a service names now, or that a rollback needs of which the plan did not tell. */
    public PruneNodeResponse prune(PruneNodeRequest request) {
        if (request.getItemsCount() > PrunePlans.MAX_ITEMS) {
            throw ControlFailure.invalid("a clean-up removes at most " + PrunePlans.MAX_ITEMS + " items");
        }
        var state = transactions.read();
        var node = Lookup.exactNode(state, request.getNode());
        var needs = new ServiceNeeds(state, node.getId());
        var order = PruneNodeRequest.newBuilder();
        var result = PruneNodeResponse.newBuilder();
        for (NodeItem planned : request.getItemsList()) {
            NodeItem item = needs.marked(planned);
            if (item.getServicesCount() > 0) {
                result.addSkipped(NodeItems.skipped(item, "service " + item.getServices(0) + " uses it now"));
            } else if (!item.getOperation().isEmpty()) {
                result.addSkipped(NodeItems.skipped(item, "the " + item.getOperation() + " needs it now"));
            } else if (!planned.getRollbacksList().containsAll(item.getRollbacksList())) {
                result.addSkipped(NodeItems.skipped(
                        item, "a rollback of " + String.join(", ", item.getRollbacksList()) + " needs it now"));
            } else {
                order.addItems(item);
            }
        }
        if (order.getItemsCount() > 0) {
            // Recorded first: data must not be deleted without a record of who did it.
            note(node, order.getItemsList(), "requested");
            result.mergeFrom(ask(node, NodeCall.PRUNE, order.build()));
            note(node, result.getRemovedList(), "removed");
        }
        return result.build();
    }

    private void note(Node node, List<NodeItem> items, String result) {
        for (int from = 0; from < items.size(); from += SUBJECTS) {
            var entry = AuditEntry.newBuilder().setAction("PruneNode").setResult(result);
            entry.addSubjectsBuilder()
                    .setKind(Kind.KIND_NODE)
                    .setId(node.getId())
                    .setName(name(node));
            for (NodeItem item : items.subList(from, Math.min(items.size(), from + SUBJECTS))) {
                entry.addSubjects(AuditSubject.newBuilder()
                        .setType(NodeItems.isVolume(item) ? "volume" : NodeItems.kind(item))
                        .setName(item.getName()));
            }
            transactions.note(entry.build());
        }
    }

    private static String name(Node node) {
        return node.getDescription().getHostname();
    }

    private <Q extends MessageLite, R extends MessageLite> R ask(Node node, NodeCall<Q, Empty, R> call, Q request) {
        if (node.getStatus().getState() == NodeState.NODE_DOWN) {
            throw ControlFailure.unavailable("node " + name(node) + " is down");
        }
        if (!permits.tryAcquire()) {
            throw ControlFailure.exhausted("this manager is waiting for " + MAX + " responses from nodes: try again");
        }
        try (var conversation = nodes.open(node.getId(), call, request)) {
            return NodeAnswer.await(name(node), conversation, TIMEOUT)
                    .orElseThrow(() -> NodeAnswer.missing(name(node)));
        } catch (RpcFailure e) {
            throw new ControlFailure(e.code(), e.text());
        } finally {
            permits.release();
        }
    }
}
