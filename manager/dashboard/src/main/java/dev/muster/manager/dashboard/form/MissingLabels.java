package dev.muster.manager.dashboard.form;

import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.label.VolumeLabels;
import java.util.Set;

/** The lines with which a stack file keeps the routes, backups and standby copies that a service has now. Pure. */
public final class MissingLabels {
    private MissingLabels() {}

    /** Only for labels that the file lacks, and for volumes that it still mounts. Empty if there are none. */
    public static String lines(ServiceSpec running, ServiceSpec inFile) {
        var without = running.toBuilder();
        for (String key : running.getAnnotations().getLabelsMap().keySet()) {
            if ((key + ".").startsWith(RouteLabels.LABEL.key() + ".")
                    && !inFile.getAnnotations().containsLabels(key)) {
                without.getAnnotationsBuilder().removeLabels(key);
            }
        }
        for (var mount : without.getTaskBuilder().getContainerBuilder().getMountsBuilderList()) {
            if (!DeclaredSettings.volumes(inFile).contains(mount.getSource())) {
                continue;
            }
            var written = DeclaredSettings.volumeLabels(inFile, mount.getSource());
            for (String key : Set.copyOf(mount.getVolume().getLabelsMap().keySet())) {
                if (VolumeLabels.POLICY.contains(key) && !written.containsKey(key)) {
                    mount.getVolumeBuilder().removeLabels(key);
                }
            }
        }
        return StackLines.of(without.build(), running, network -> network);
    }
}
