package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.muster.api.Mount;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.volume.Volume;
import java.nio.file.Path;

/** A container's mounts as users see them. */
final class MountPoints {
    private MountPoints() {}

    /** The volume's name; empty for other mounts. */
    static String volume(Mount mount) {
        return mount.getType() == Mount.Type.VOLUME ? mount.getSource() : "";
    }

    static ArrayNode json(NodeServices node, TaskContainer container) {
        var json = DockerJson.array();
        for (var mount : container.mounts()) {
            var one = json.addObject()
                    .put("Type", LetterCase.lower(mount.getType().name()));
            var volume = volume(mount);
            if (volume.isEmpty()) {
                one.put("Source", mount.getSource())
                        .put("Destination", mount.getTarget())
                        .put("Mode", "");
            } else {
                var found = node.volumes().inspect(volume);
                one.put("Name", volume)
                        .put(
                                "Source",
                                found.map(Volume::mountpoint)
                                        .map(Path::toString)
                                        .orElse(""))
                        .put("Destination", mount.getTarget())
                        .put("Driver", found.map(Volume::driver).orElse(Volume.DRIVER))
                        .put("Mode", "z");
            }
            var propagation = mount.getBind().getPropagation();
            one.put("RW", !mount.getReadOnly())
                    .put(
                            "Propagation",
                            mount.getType() == Mount.Type.BIND && propagation.isEmpty() ? "rprivate" : propagation);
        }
        return json;
    }
}
