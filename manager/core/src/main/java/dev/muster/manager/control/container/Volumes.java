package dev.muster.manager.control.container;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.Kind;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.ListVolumesResponse;
import dev.muster.api.Node;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.RemoveVolumeResponse;
import dev.muster.api.channel.NodeCall;
import dev.muster.api.channel.NodeChannel;
import dev.muster.api.volume.VolumeRemovals;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.service.volume.VolumeNeeds;
import dev.muster.rpc.RpcFailure;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** Volumes on the disks of nodes. Each request is forwarded to the node. */
public final class Volumes {
    /** Long enough to count or delete a million files. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Each request holds a call to the leader, as in {@link Execs}. */
    private static final int MAX = 20;

    private final Transactions transactions;
    private final NodeChannel nodes;
    private final Semaphore permits = new Semaphore(MAX);

    public Volumes(Transactions transactions, NodeChannel nodes) {
        this.transactions = transactions;
        this.nodes = nodes;
    }

    /**
     * Asks a node for its volumes.
     *
     * @throws ControlFailure if it does not answer
     */
    public ListVolumesResponse list(ListVolumesRequest request) {
        var node = Lookup.node(transactions.read(), request.getNode());
        var answer = ask(node, NodeCall.LIST_VOLUMES, request).toBuilder();
        if (request.getNamesCount() > 0) {
            var needs = new VolumeNeeds(transactions.read(), node.getId());
            answer.getVolumesBuilderList()
                    .forEach(volume -> needs.of(volume.getName())
                            .flatMap(VolumeRemovals::obstacle)
                            .ifPresent(volume::setNeed));
        }
        return answer.build();
    }

    /**
     * Removes a volume with all that is in it from one node.
     *
     * @throws ControlFailure if a task there uses it, a service needs it and the request is not forced, or the node does not answer
     */
    public RemoveVolumeResponse remove(RemoveVolumeRequest request) {
        var state = transactions.read();
        var node = Lookup.exactNode(state, request.getNode());
        var obstacle =
                new VolumeNeeds(state, node.getId()).of(request.getName()).flatMap(VolumeRemovals::obstacle);
        if (obstacle.isPresent() && !request.getForce()) {
            throw ControlFailure.precondition(VolumeRemovals.refusal(request.getName(), obstacle.get()));
        }
        // Recorded first: data must not be deleted without a record of who did it.
        note(request.getName(), "asked of " + name(node));
        try {
            ask(node, NodeCall.REMOVE_VOLUME, request);
        } catch (ControlFailure e) {
            note(request.getName(), "not done on " + name(node) + ": " + e.text());
            throw e;
        }
        return RemoveVolumeResponse.getDefaultInstance();
    }

    private void note(String volume, String result) {
        transactions.note(AuditEntry.newBuilder()
                .setAction("RemoveVolume")
                .addSubjects(AuditSubject.newBuilder()
                        .setKind(Kind.KIND_VOLUME)
                        .setId(volume)
                        .setName(volume))
                .setResult(result)
                .build());
    }

    private static String name(Node node) {
        return node.getDescription().getHostname();
    }

    private <Q extends MessageLite, R extends MessageLite> R ask(Node node, NodeCall<Q, Empty, R> call, Q request) {
        if (!permits.tryAcquire()) {
            throw ControlFailure.exhausted("this manager is already querying " + MAX + " volumes: try again");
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
