package dev.muster.manager.storage;

import dev.muster.api.LeavingWarnings;
import dev.muster.api.Node;
import dev.muster.api.volume.DataCheck;
import dev.muster.manager.service.volume.DivergedCopies;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** What becomes of the tasks whose data is on a node, if that node is drained or removed. Pure. */
public final class LeavingNode {
    private static final int MAX_NAMES = 20;

    /** Worst first. */
    private enum Outcome {
        EMPTY("Without %s, tasks start with empty volumes instead of %s."),
        NUMBERED(
                "Numbered replicas on %s leave their data in %s behind. Each starts empty on a node without that volume, or waits if there is none."),
        WAITS("Without %s, tasks wait for the volumes %s until you choose other data for them."),
        LEFT("%s has data in the volumes %s. It stays on that disk, and no task waits for it.");

        private final String text;

        Outcome(String text) {
            this.text = text;
        }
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
            int shown = Math.min(volumes.size(), MAX_NAMES);
            var list = String.join(", ", volumes.subList(0, shown))
                    + (shown < volumes.size() ? " and " + (volumes.size() - shown) + " more" : "");
            var text = String.format(Locale.ROOT, outcome.text, NodeName.of(state, id), list);
            warnings.addRemoval(text);
            if (outcome == Outcome.NUMBERED) {
                warnings.addDrain(text);
            }
        });
        return warnings.build();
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
        boolean here = use.nodeId().isEmpty() || use.nodeId().equals(nodeId);
        if (!use.single().contains(name)) {
            boolean owned = use.slot() != 0
                    && use.tasks().stream()
                            .anyMatch(task -> SlotVolumes.owned(state, task).contains(name));
            return here && owned ? Outcome.NUMBERED : Outcome.LEFT;
        }
        boolean onlyHere = state.nodesWithVolume(name).stream().allMatch(nodeId::equals);
        var volume = VolumeRecords.on(state, name, nodeId).filter(VolumeRecords::hasHome);
        if (volume.isEmpty()) {
            return here && onlyHere ? Outcome.EMPTY : Outcome.LEFT;
        }
        if (!here && !VolumeRecords.isSingle(volume.get())) {
            return Outcome.LEFT;
        }
        if (volume.get().getImplicit()
                && VolumeAdvice.rejoined(state, volume.get()).isPresent()) {
            return Outcome.LEFT;
        }
        return VolumeRecords.endsWithHome(state, volume.get()) ? Outcome.EMPTY : Outcome.WAITS;
    }
}
