package dev.muster.docker.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiTopology;
import dev.muster.api.Driver;
import dev.muster.api.Timestamps;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.docker.request.DockerJson;
import dev.muster.http.HttpFailure;
import java.util.List;

/** A cluster volume in the format of Docker's API. */
final class ClusterVolumeJson {
    private ClusterVolumeJson() {}

    /** Reads the request to create a volume, apart from its name and labels. */
    static ClusterVolumeSpec.Builder read(JsonNode body) {
        var json = body.path("ClusterVolumeSpec");
        var mode = json.path("AccessMode");
        if (mode.hasNonNull("BlockVolume")) {
            throw new HttpFailure(501, "block volumes are not supported: use the type mount");
        }
        var places = json.path("AccessibilityRequirements");
        var spec = ClusterVolumeSpec.newBuilder()
                .setDriver(Driver.newBuilder()
                        .setName(body.path("Driver").asText(""))
                        .putAllOptions(DockerVolumes.texts(body, "DriverOpts")))
                .setGroup(json.path("Group").asText(""))
                .setScope(
                        ClusterVolumes.parse("scope", mode.path("Scope").asText(""), ClusterVolumeSpec.Scope.values()))
                .setSharing(ClusterVolumes.parse(
                        "sharing", mode.path("Sharing").asText(""), ClusterVolumeSpec.Sharing.values()))
                .setAvailability(availability(json))
                .setFsType(mode.path("MountVolume").path("FsType").asText(""))
                .setRequiredBytes(json.at("/CapacityRange/RequiredBytes").asLong())
                .setLimitBytes(json.at("/CapacityRange/LimitBytes").asLong());
        mode.path("MountVolume").path("MountFlags").forEach(flag -> spec.addMountFlags(flag.asText()));
        places.path("Requisite")
                .forEach(one -> spec.addRequisiteBuilder().putAllSegments(DockerVolumes.texts(one, "Segments")));
        places.path("Preferred")
                .forEach(one -> spec.addPreferredBuilder().putAllSegments(DockerVolumes.texts(one, "Segments")));
        json.path("Secrets")
                .forEach(one -> spec.putSecrets(
                        one.path("Key").asText(), one.path("Secret").asText()));
        return spec;
    }

    static ClusterVolumeSpec.Use availability(JsonNode spec) {
        return ClusterVolumes.parse(
                "availability", spec.path("Availability").asText(""), ClusterVolumeSpec.Use.values());
    }

    static ObjectNode of(ClusterVolume volume) {
        var spec = volume.getSpec();
        var createdAt = Timestamps.instant(volume.getMeta().getCreatedAt()).toString();
        ObjectNode json = DockerJson.object()
                .put("Name", volume.getId())
                .put("Driver", spec.getDriver().getName())
                .put("Scope", "global")
                .put("Mountpoint", "")
                .put("CreatedAt", createdAt);
        spec.getAnnotations().getLabelsMap().forEach(json.putObject("Labels")::put);
        spec.getDriver().getOptionsMap().forEach(json.putObject("Options")::put);
        json.putObject("Status").put("Message", ClusterVolumes.status(volume));
        var cluster = json.putObject("ClusterVolume")
                .put("ID", volume.getId())
                .put("CreatedAt", createdAt)
                .put(
                        "UpdatedAt",
                        Timestamps.instant(volume.getMeta().getUpdatedAt()).toString());
        cluster.putObject("Version").put("Index", volume.getMeta().getVersion());
        write(spec, cluster.putObject("Spec"));
        if (volume.hasCreated()) {
            var created = volume.getCreated();
            var info = cluster.putObject("Info")
                    .put("CapacityBytes", created.getCapacityBytes())
                    .put("VolumeID", created.getId());
            created.getContextMap().forEach(info.putObject("VolumeContext")::put);
            write(created.getTopologiesList(), info.putArray("AccessibleTopology"));
        }
        var nodes = cluster.putArray("PublishStatus");
        for (var attachment : volume.getAttachmentsList()) {
            nodes.addObject()
                    .put("NodeID", attachment.getNodeId())
                    .put(
                            "State",
                            switch (attachment.getStep().getType()) {
                                case ATTACH -> "pending-publish";
                                case RELEASE -> "pending-node-unpublish";
                                case DETACH -> "pending-controller-unpublish";
                                case USE, CREATE, DELETE, UNRECOGNIZED -> "published";
                            });
        }
        return json;
    }

    private static void write(ClusterVolumeSpec spec, ObjectNode json) {
        json.put("Group", spec.getGroup()).put("Availability", ClusterVolumes.word(spec.getAvailability()));
        var files = json.putObject("AccessMode")
                .put("Scope", ClusterVolumes.word(spec.getScope()))
                .put("Sharing", ClusterVolumes.word(spec.getSharing()))
                .putObject("MountVolume")
                .put("FsType", spec.getFsType());
        spec.getMountFlagsList().forEach(files.putArray("MountFlags")::add);
        json.putObject("CapacityRange")
                .put("RequiredBytes", spec.getRequiredBytes())
                .put("LimitBytes", spec.getLimitBytes());
        var places = json.putObject("AccessibilityRequirements");
        write(spec.getRequisiteList(), places.putArray("Requisite"));
        write(spec.getPreferredList(), places.putArray("Preferred"));
        var secrets = json.putArray("Secrets");
        spec.getSecretsMap()
                .forEach((key, name) -> secrets.addObject().put("Key", key).put("Secret", name));
    }

    private static void write(List<CsiTopology> topologies, ArrayNode json) {
        topologies.forEach(one -> one.getSegmentsMap().forEach(json.addObject().putObject("Segments")::put));
    }
}
