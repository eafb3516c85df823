package dev.muster.manager.service.volume;

import dev.muster.api.Kind;
import dev.muster.api.Volume;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.ObjectKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes a lost host that has joined again as a new node, by its host name and its volumes. Pure. */
public final class RejoinedHosts {
    private RejoinedHosts() {}

    /** Nodes do not list empty volumes. For such a volume, those that are used with it show where it is. */
    static Optional<String> of(ClusterState state, Volume volume) {
        var home = volume.getHome();
        if (home.isEmpty()
                || !volume.getId().equals(volume.getName())
                || !NodeEligibility.unreachable(state.node(home))) {
            return Optional.empty();
        }
        boolean hadContent = state.nodesWithVolume(volume.getName()).contains(home);
        return find(
                state,
                Stream.concat(Stream.of(volume.getName()), hadContent ? Stream.empty() : usedWith(state, volume)),
                volume.getHomeName());
    }

    /** For volumes without a record, if their node is lost and its host has joined again with one of them. */
    public static Optional<String> advice(ClusterState state, List<String> names, String nodeId) {
        return names.stream()
                .filter(name -> NodeEligibility.unreachable(state.node(nodeId))
                        && find(state, Stream.of(name), NodeName.of(state, nodeId))
                                .isPresent())
                .findFirst()
                .map(name -> "that host " + advice(name));
    }

    static String advice(String volume) {
        return "has joined again as a new node; to use its data there: muster volume forget " + volume;
    }

    /** The volumes of the same tasks. Those with another home are left out: a new host may have the same name. */
    private static Stream<String> usedWith(ClusterState state, Volume volume) {
        return Stream.concat(
                        state.service(volume.getPolicy().getServiceId()).stream(),
                        state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, volume.getName())).values().stream())
                .flatMap(service -> state.revision(service.getId(), service.getRevision()).stream()
                        .flatMap(revision ->
                                HomeVolumes.exclusive(
                                        service.getSpec(),
                                        revision,
                                        volume.getPolicy().getSlot())
                                        .stream()))
                .filter(name ->
                        state.volumes().getOrDefault(name, volume).getHome().equals(volume.getHome()));
    }

    private static Optional<String> find(ClusterState state, Stream<String> names, String hostname) {
        return names.flatMap(name -> state.nodesWithVolume(name).stream())
                .filter(id -> !NodeEligibility.unreachable(state.node(id))
                        && NodeName.of(state, id).equals(hostname))
                .findFirst();
    }
}
