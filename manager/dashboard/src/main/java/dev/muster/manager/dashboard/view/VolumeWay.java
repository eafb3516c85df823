package dev.muster.manager.dashboard.view;

import dev.muster.api.Volume;
import dev.muster.manager.service.volume.VolumeAdvice;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.text.Words;
import dev.muster.rpc.UserRole;
import java.util.List;
import java.util.Optional;

/**
 * A way of a {@link VolumeAdvice}, with its button. Pure.
 *
 * @param text a sentence
 * @param node the name of the node that it is about
 * @param sameData whether that node has all the data that the home should have
 */
public record VolumeWay(VolumeAdvice.Way way, String text, String node, boolean sameData, Fix fix) {
    /** In the order of the advice. Empty if tasks can use the volume. */
    public static List<VolumeWay> all(ClusterState state, Volume volume) {
        return VolumeAdvice.of(state, volume).stream()
                .flatMap(advice -> advice.ways().stream())
                .map(way -> of(state, volume, way))
                .toList();
    }

    private static VolumeWay of(ClusterState state, Volume volume, VolumeAdvice.Way way) {
        var node = NodeName.of(state, way.nodeId());
        boolean same = VolumeAdvice.rejoined(state, volume).equals(Optional.of(way.nodeId()));
        var fix = switch (way.action()) {
            // No button repairs a host, but this one keeps a way that loses data from being the first.
            case REPAIR ->
                state.node(way.nodeId()).isEmpty() ? Fix.ADD_NODE : Fix.link("Check " + node, "/nodes/" + way.nodeId());
            case MOVE -> Fix.onVolume("Move the volume…", volume, "move");
            case ADOPT ->
                Fix.onVolume(
                        same ? "Use the data on " + node + "…" : "Go on with what " + node + " has…",
                        volume,
                        "adopt-" + way.nodeId());
            case PROMOTE, FORCE_PROMOTE -> Fix.onVolume("Fail over to " + node + "…", volume, "promote");
            case RESTORE -> Fix.onVolume("Restore…", volume, "restore");
            case RESTORE_AS -> Fix.onVolume("Restore as a new volume…", volume, "restore-as");
            case FORGET -> Fix.onVolume("Start without its data…", volume, "forget");
            case REMOVE_NODE -> new Fix("Remove " + node + "…", "/nodes/" + way.nodeId(), "remove", UserRole.ADMIN);
            case START_EMPTY ->
                new Fix(
                        "Let it start empty…",
                        "/volumes/" + Query.encoded(volume.getName()) + "/settings",
                        "",
                        UserRole.OPERATOR);
        };
        return new VolumeWay(way, Words.sentence(PageText.of(way.text())), node, same, fix);
    }

    public boolean is(VolumeAdvice.Action action) {
        return way.action() == action;
    }
}
