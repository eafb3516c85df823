package dev.muster.manager.storage;

import dev.muster.api.DataPlace;
import dev.muster.api.LeavingWarnings;
import dev.muster.api.Node;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What becomes of the tasks whose data is on a node, if that node is drained or removed. Pure. */
public final class LeavingNode {
    private static final int MAX_NAMES = 20;

    /** Worst first. */
    private enum Outcome {
        /** Its replicas wait, and the volume cannot move. */
        NUMBERED,
        WAITS,
        LEFT
    }

    private LeavingNode() {}

    public static LeavingWarnings warnings(ClusterState state, Node node) {
        var id = node.getId();
        var names = new TreeSet<>(state.volumeIndex().reportedBy(id).keySet());
        names.removeIf(name -> !state.nodesWithVolume(name).contains(id) || hasHomeElsewhere(state, name, id));
        state.volumeIndex().homedOn(id).values().forEach(volume -> names.add(volume.getName()));
        var uses = VolumeGroup.uses(state);
        var outcomes = new EnumMap<Outcome, List<String>>(Outcome.class);
        for (var name : names) {
            var outcome = uses.getOrDefault(name, List.of()).stream()
                    .map(use -> outcome(state, id, name, use))
                    .min(Comparator.naturalOrder())
                    .orElse(Outcome.LEFT);
            outcomes.computeIfAbsent(outcome, _ -> new ArrayList<>()).add(name);
        }
        var warnings = LeavingWarnings.newBuilder();
        outcomes.forEach((outcome, volumes) -> {
            var text = text(state, id, outcome, volumes);
            warnings.addRemoval(text);
            if (outcome == Outcome.NUMBERED) {
                warnings.addDrain(text);
            }
        });
        directories(state, id).ifPresent(text -> warnings.addRemoval(text).addDrain(text));
        return warnings.build();
    }

    /** The data outside local volumes that keeps tasks on the node. */
    private static Optional<String> directories(ClusterState state, String nodeId) {
        var places = DataPlaces.all(state)
                .filter(place -> place.getNodeId().equals(nodeId) && DataPlaces.binds(state, place))
                .limit(MAX_NAMES)
                .toList();
        if (places.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Without " + NodeName.of(state, nodeId) + ", tasks wait for their data in "
                + places.stream().map(DataPlace::getName).distinct().collect(Collectors.joining(", "))
                + ". To start them on another node, copy the files there, and run: muster volume forget "
                + places.stream().map(DataPlaces::reference).collect(Collectors.joining(" ")));
    }

    private static String text(ClusterState state, String nodeId, Outcome outcome, List<String> volumes) {
        var host = NodeName.of(state, nodeId);
        var shown = volumes.subList(0, Math.min(volumes.size(), MAX_NAMES));
        var list = String.join(", ", shown)
                + (shown.size() < volumes.size() ? " and " + (volumes.size() - shown.size()) + " more" : "");
        if (outcome == Outcome.LEFT) {
            return host + " has data in the volumes " + list + ". It stays on that disk, and no task waits for it.";
        }
        return "Without " + host + (outcome == Outcome.NUMBERED ? ", numbered replicas" : ", tasks")
                + " wait for their data in " + list + ". To start them without it: muster volume forget "
                + shown.stream()
                        .map(name -> VolumeRecords.idOn(state, name, nodeId))
                        .collect(Collectors.joining(" "));
    }

    /** Whether the node has only an earlier state of data that has another home, as after its host has joined again. */
    private static boolean hasHomeElsewhere(ClusterState state, String name, String nodeId) {
        var volume = state.volumes().get(name);
        var found = state.volumeIndex().reported(name, nodeId);
        return volume != null
                && !volume.getHome().equals(nodeId)
                && !DivergedCopies.areOn(state, volume, nodeId)
                && VolumeState.of(state, volume).isAtHome()
                && DataCheck.of(volume.getVersion(), found) == DataCheck.OLDER;
    }

    private static Outcome outcome(ClusterState state, String nodeId, String name, VolumeGroup.Use use) {
        var volume = VolumeRecords.on(state, name, nodeId)
                .filter(VolumeRecords::hasHome)
                .orElse(null);
        if (volume == null
                || VolumeRecords.isForgotten(volume)
                || (volume.getImplicit() && VolumeAdvice.rejoined(state, volume).isPresent())) {
            return Outcome.LEFT;
        }
        if (!use.single().contains(name)) {
            var owner = new VolumeOwner(use.serviceName(), Long.toString(use.slot()));
            return volume.getOwnersList().contains(owner.text()) ? Outcome.NUMBERED : Outcome.LEFT;
        }
        return use.nodeId().isEmpty() || use.nodeId().equals(nodeId) || VolumeRecords.isSingle(volume)
                ? Outcome.WAITS
                : Outcome.LEFT;
    }
}
