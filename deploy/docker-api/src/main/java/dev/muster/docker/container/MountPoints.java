package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.muster.api.LetterCase;
import dev.muster.api.Mount;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.task.NodeServices;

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
                var source = node.volumes()
                        .inspect(volume)
                        .map(found -> found.mountpoint().toString());
                one.put("Name", volume)
                        .put("Source", source.orElse(""))
                        .put("Destination", mount.getTarget())
                        .put("Driver", "local")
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
