package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.NodeVolume;
import dev.muster.api.Timestamps;
import dev.muster.host.SizeText;
import dev.muster.manager.dashboard.view.Facts.Fact;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A node's report about one of its volumes. Pure. */
public record VolumeSize(String sentence, List<Fact> facts) {

    /** Describes a node's report; {@code found} is empty if the node has no such volume. */
    public static VolumeSize of(String name, String host, List<NodeVolume> found) {
        if (found.isEmpty()) {
            return new VolumeSize("There is no volume " + name + " on " + host + ".", List.of());
        }
        NodeVolume volume = found.getFirst();
        Instant created = Timestamps.instant(volume.getCreatedAt());
        var facts = new ArrayList<Fact>();
        facts.add(new Fact("driver", volume.getDriver()));
        volume.getOptionsMap().forEach((option, value) -> facts.add(new Fact(option, value)));
        facts.add(new Fact("directory", volume.getMountpoint()));
        facts.add(new Fact("created", new Age(created, created).exact()));
        facts.add(new Fact("used by", users(volume)));
        return new VolumeSize(
                name + " on " + host
                        + (volume.hasBytes()
                                ? " has " + SizeText.onDisk(volume.getBytes()) + "."
                                : " has more files than can be counted, or is not on the host's disk."),
                facts);
    }

    /** Why the volume cannot be removed from the node; empty if it can. */
    public static String obstacle(String name, String host, List<NodeVolume> found) {
        if (found.isEmpty()) {
            return of(name, host, found).sentence();
        }
        return found.getFirst().getTasksCount() == 0
                ? ""
                : "It is used by " + users(found.getFirst()) + ". Remove that first, or remove the volume from it."
                        + " A task that has ended counts until it is removed from the task history.";
    }

    private static String users(NodeVolume volume) {
        return volume.getUsersCount() > 0 ? Words.list(volume.getUsersList()) : "no task or container";
    }
}
