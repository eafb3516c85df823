package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.CsiAttachment;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.placement.VolumeUsers;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.List;

/** A cluster volume in the list of volumes. Pure. */
public record ClusterVolumeRow(String name, Mark mark, String status, String nodes, UsedBy users, String driver) {
    public static List<ClusterVolumeRow> all(ClusterState state) {
        var users = new VolumeUsers(state);
        return state.clusterVolumes().values().stream()
                .map(volume -> new ClusterVolumeRow(
                        volume.getId(),
                        ClusterVolumes.obstacle(volume).isPresent() ? Mark.WARN : Mark.OK,
                        ClusterVolumes.status(volume),
                        Words.join(volume.getAttachmentsList(), CsiAttachment::getHostname),
                        UsedBy.of(users.of(volume).stream()
                                .map(user -> user.task().getServiceName())
                                .toList()),
                        volume.getSpec().getDriver().getName()))
                .toList();
    }

    /** The page's summary, given that of the other volumes. */
    static Summary summary(List<ClusterVolumeRow> rows, Summary others, boolean noOthers) {
        long blocked = rows.stream().filter(row -> row.mark() == Mark.WARN).count();
        if (blocked > 0 && !others.mark().isTrouble()) {
            return new Summary(
                    Mark.WARN,
                    Words.count(blocked, "cluster volume is", "cluster volumes are") + " blocked.",
                    "The list says why.",
                    "volumes");
        }
        return noOthers && !rows.isEmpty()
                ? new Summary(
                        Mark.OK,
                        Words.count(rows.size(), "cluster volume.", "cluster volumes."),
                        "A CSI driver keeps the data.",
                        "volumes")
                : others;
    }
}
