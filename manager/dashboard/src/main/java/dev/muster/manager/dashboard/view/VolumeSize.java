package dev.muster.manager.dashboard.view;

import dev.muster.api.NodeVolume;
import dev.muster.api.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A node's report about one of its volumes. Pure. */
public record VolumeSize(String sentence, List<ServiceView.Fact> facts) {

    /** Describes a node's report; {@code found} is empty if the node has no such volume. */
    public static VolumeSize of(String name, String host, List<NodeVolume> found) {
        if (found.isEmpty()) {
            return new VolumeSize("There is no volume " + name + " on " + host + ".", List.of());
        }
        NodeVolume volume = found.getFirst();
        Instant created = Timestamps.instant(volume.getCreatedAt());
        var facts = new ArrayList<ServiceView.Fact>();
        facts.add(new ServiceView.Fact("driver", volume.getDriver()));
        volume.getOptionsMap().forEach((option, value) -> facts.add(new ServiceView.Fact(option, value)));
        facts.add(new ServiceView.Fact("directory", volume.getMountpoint()));
        facts.add(new ServiceView.Fact("created", new Age(created, created).exact()));
        facts.add(new ServiceView.Fact("used by", Words.count(volume.getTasksCount(), "task", "tasks")));
        return new VolumeSize(
                name + " on " + host
                        + (volume.hasBytes()
                                ? " has " + Words.bytes(volume.getBytes()) + "."
                                : " has more files than can be counted, or is not on the host's disk."),
                facts);
    }
}
