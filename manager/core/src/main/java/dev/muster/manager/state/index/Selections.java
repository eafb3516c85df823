package dev.muster.manager.state.index;

import com.google.protobuf.Message;
import dev.muster.api.Kind;
import dev.muster.api.Network;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.label.IngressLabel;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.manager.state.collection.PersistentMap;
import dev.muster.manager.state.object.ObjectKey;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The services, networks and nodes that loops look at although nobody has touched them, by id. Immutable.
 *
 * @param globalServices services and jobs with a task on each node, unless they are being removed or between runs
 * @param failoverServices services with the label for failovers
 * @param publishingServices services with ports
 * @param ingressNetworks except those that are being removed
 * @param unallocatedNetworks networks without a subnet or VNI
 * @param leavingNetworks networks that go when nothing uses them
 * @param ingressNodes nodes that serve published ports
 * @param slots the sum of {@link #slots(Service)} over all services
 */
public record Selections(
        PersistentMap<String, Service> globalServices,
        PersistentMap<String, Service> failoverServices,
        PersistentMap<String, Service> publishingServices,
        PersistentMap<String, Network> ingressNetworks,
        PersistentMap<String, Network> unallocatedNetworks,
        PersistentMap<String, Network> leavingNetworks,
        PersistentMap<String, Node> ingressNodes,
        long slots) {
    static final Selections EMPTY = new Selections(
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            PersistentMap.ofTexts(),
            0);

    /** The network of published ports, if the cluster has one. */
    public Optional<Network> ingress() {
        return ingressNetworks.firstValue();
    }

    public boolean servesPorts(String nodeId) {
        return ingressNodes.containsKey(nodeId);
    }

    /** The selections after an object was written, or deleted ({@code after} null). */
    Selections with(ObjectKey key, @Nullable Message before, @Nullable Message after) {
        if (key.kind() == Kind.KIND_SERVICE) {
            return new Selections(
                    select(globalServices, key, (Service) after, Selections::isGlobal),
                    select(failoverServices, key, (Service) after, it -> FailoverLabel.LABEL.isIn(it.getSpec())),
                    select(publishingServices, key, (Service) after, Selections::hasPorts),
                    ingressNetworks,
                    unallocatedNetworks,
                    leavingNetworks,
                    ingressNodes,
                    slots + slots((Service) after) - slots((Service) before));
        }
        if (key.kind() == Kind.KIND_NODE) {
            return new Selections(
                    globalServices,
                    failoverServices,
                    publishingServices,
                    ingressNetworks,
                    unallocatedNetworks,
                    leavingNetworks,
                    select(ingressNodes, key, (Node) after, IngressLabel::servesPorts),
                    slots);
        }
        if (key.kind() == Kind.KIND_NETWORK) {
            var network = (Network) after;
            return new Selections(
                    globalServices,
                    failoverServices,
                    publishingServices,
                    select(ingressNetworks, key, network, it -> it.getSpec().getIngress() && !it.getPendingDelete()),
                    select(
                            unallocatedNetworks,
                            key,
                            network,
                            it -> it.getVni() == 0 || it.getIpam().getConfigsCount() == 0),
                    select(leavingNetworks, key, network, it -> it.getPendingDelete() || it.getRetired()),
                    ingressNodes,
                    slots);
        }
        return this;
    }

    /** How many slots a service asks for, but no more than a sum can take; 0 for no service. */
    public static long slots(@Nullable Service service) {
        return service == null ? 0 : Math.min(Integer.MAX_VALUE, Replicas.slots(service.getSpec()));
    }

    private static boolean hasPorts(Service service) {
        return service.getSpec().getEndpoint().getPortsCount()
                        + service.getEndpoint().getPortsCount()
                > 0;
    }

    private static boolean isGlobal(Service service) {
        return !service.getPendingDelete() && !JobRuns.isIdle(service) && Replicas.isGlobal(service.getSpec());
    }

    private static <T> PersistentMap<String, T> select(
            PersistentMap<String, T> selected, ObjectKey key, @Nullable T object, Predicate<T> belongs) {
        return object != null && belongs.test(object) ? selected.plus(key.id(), object) : selected.minus(key.id());
    }
}
