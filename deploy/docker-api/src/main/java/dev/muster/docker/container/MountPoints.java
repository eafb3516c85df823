package dev.muster.docker.container;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.LetterCase;
import dev.muster.api.Mount;
import dev.muster.docker.request.DockerJson;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.task.NodeServices;
import java.util.List;

/** A container's mounts as users see them. */
final class MountPoints {
    private MountPoints() {}

    /**
     * One mount.
     *
     * @param name the volume's name; empty for other mounts
     * @param source the path on the host
     */
    record MountPoint(
            String type, String name, String source, String destination, boolean writable, String propagation) {}

    static List<MountPoint> of(NodeServices node, TaskContainer container) {
        return container.mounts().stream().map(mount -> of(node, mount)).toList();
    }

    private static MountPoint of(NodeServices node, Mount mount) {
        var type = LetterCase.lower(mount.getType().name());
        boolean volume = mount.getType() == Mount.Type.VOLUME;
        var name = volume ? mount.getSource() : "";
        var source = volume
                ? node.volumes()
                        .inspect(name)
                        .map(found -> found.mountpoint().toString())
                        .orElse("")
                : mount.getSource();
        var propagation = mount.getBind().getPropagation();
        return new MountPoint(
                type,
                name,
                source,
                mount.getTarget(),
                !mount.getReadOnly(),
                mount.getType() == Mount.Type.BIND && propagation.isEmpty() ? "rprivate" : propagation);
    }

    /** A mount in the form in which a client asks for it. */
    static ObjectNode asked(Mount mount) {
        var json =
                DockerJson.object().put("Type", LetterCase.lower(mount.getType().name()));
        some(json, "Source", mount.getSource());
        json.put("Target", mount.getTarget());
        some(json, "ReadOnly", mount.getReadOnly());
        if (mount.hasBind()) {
            var bind = json.putObject("BindOptions");
            some(bind, "Propagation", mount.getBind().getPropagation());
            some(bind, "NonRecursive", mount.getBind().getNonRecursive());
            some(bind, "CreateMountpoint", mount.getBind().getCreateMountpoint());
            some(bind, "ReadOnlyNonRecursive", mount.getBind().getReadOnlyNonRecursive());
            some(bind, "ReadOnlyForceRecursive", mount.getBind().getReadOnlyForceRecursive());
        }
        if (mount.hasVolume()) {
            var volume = json.putObject("VolumeOptions");
            some(volume, "NoCopy", mount.getVolume().getNoCopy());
            some(volume, "Labels", mount.getVolume().getLabelsMap());
            some(volume, "Subpath", mount.getVolume().getSubpath());
            if (mount.getVolume().hasDriver()) {
                var driver = volume.putObject("DriverConfig");
                some(driver, "Name", mount.getVolume().getDriver().getName());
                some(driver, "Options", mount.getVolume().getDriver().getOptionsMap());
            }
        }
        if (mount.hasTmpfs()) {
            var tmpfs = json.putObject("TmpfsOptions");
            some(tmpfs, "SizeBytes", mount.getTmpfs().getSizeBytes());
            some(tmpfs, "Mode", mount.getTmpfs().getMode());
            some(
                    tmpfs,
                    "Options",
                    mount.getTmpfs().getOptionsList().stream()
                            .map(option -> option.split("=", 2))
                            .toList());
        }
        return json;
    }

    /** Leaves out what is empty, zero or false. */
    private static void some(ObjectNode json, String name, Object value) {
        JsonNode node = new ObjectMapper().valueToTree(value);
        if (node.isTextual() ? !node.asText().isEmpty() : !node.isEmpty() || node.asBoolean()) {
            json.set(name, node);
        }
    }

    static ArrayNode json(List<MountPoint> mounts) {
        var json = DockerJson.array();
        for (var mount : mounts) {
            var one = json.addObject().put("Type", mount.type());
            if (!mount.name().isEmpty()) {
                one.put("Name", mount.name());
            }
            one.put("Source", mount.source()).put("Destination", mount.destination());
            if (!mount.name().isEmpty()) {
                one.put("Driver", "local");
            }
            one.put("Mode", mount.name().isEmpty() ? "" : "z")
                    .put("RW", mount.writable())
                    .put("Propagation", mount.propagation());
        }
        return json;
    }
}
