package dev.muster.cli.volume;

import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.DetachClusterVolumeRequest;
import dev.muster.api.UpdateClusterVolumeRequest;
import dev.muster.api.call.ClusterVolumeCalls;
import dev.muster.api.text.JsonValue;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.value.Pairs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The commands and options of {@code muster volume} for cluster volumes. */
final class ClusterCommands {
    static final Listing LISTING = Listing.columns("Name=VOLUME NAME", "Group", "Driver", "Availability", "Status");

    private ClusterCommands() {}

    static List<Command> commands() {
        return List.of(
                Command.of(
                        "detach",
                        "[OPTIONS] VOLUME",
                        "Detach a cluster volume from a lost node",
                        () -> new Flags().bool("force", 'f', "Confirm that the host is powered off"),
                        ClusterCommands::detach),
                Command.of(
                        "update",
                        "[OPTIONS] VOLUME",
                        "Change the availability of a cluster volume",
                        () -> new Flags().text("availability", "string", "active", "active, pause or drain"),
                        ClusterCommands::update));
    }

    /** Any of them makes a cluster volume. */
    static Flags createFlags() {
        return new Flags()
                .text("availability", "string", "active", "Cluster volume: active, pause or drain")
                .text("group", "Cluster volume: its group, for mounts of group:NAME")
                .bytes("limit-bytes", "Cluster volume: maximum size")
                .bytes("required-bytes", "Cluster volume: minimum size")
                .text("scope", "string", "single", "Cluster volume: single (one node at a time) or multi")
                .list("secret", "Cluster volume: a secret for the driver, as KEY=SECRET")
                .text("sharing", "string", "none", "Cluster volume: none, readonly, onewriter or all")
                .list("topology-preferred", "Cluster volume: preferred topology, as KEY=VALUE,...")
                .list("topology-required", "Cluster volume: required topology, as KEY=VALUE,...")
                .text("type", "string", "mount", "Cluster volume: only mount is supported");
    }

    /** The spec in Docker's format; empty for a volume of this node. */
    static Optional<Map<String, Object>> spec(Invocation invocation) {
        var flags = invocation.arguments();
        if (createFlags().all().stream().noneMatch(flag -> flags.has(flag.name()))) {
            return Optional.empty();
        }
        if (!flags.text("type").equals("mount")) {
            throw invocation.failure("--type " + flags.text("type") + " is not supported: use mount");
        }
        var spec = new LinkedHashMap<String, Object>();
        spec.put("Group", flags.text("group"));
        spec.put("Availability", flags.text("availability"));
        spec.put("AccessMode", new TreeMap<>(Map.of("Scope", flags.text("scope"), "Sharing", flags.text("sharing"))));
        spec.put(
                "CapacityRange",
                new TreeMap<>(Map.of(
                        "RequiredBytes", flags.bytes("required-bytes"), "LimitBytes", flags.bytes("limit-bytes"))));
        spec.put(
                "AccessibilityRequirements",
                new TreeMap<>(Map.of(
                        "Requisite",
                        topologies(flags.list("topology-required")),
                        "Preferred",
                        topologies(flags.list("topology-preferred")))));
        spec.put(
                "Secrets",
                Pairs.map(flags.list("secret")).entrySet().stream()
                        .map(secret -> new TreeMap<>(Map.of("Key", secret.getKey(), "Secret", secret.getValue())))
                        .toList());
        return Optional.of(spec);
    }

    private static List<Map<String, Map<String, String>>> topologies(List<String> texts) {
        return texts.stream()
                .map(text -> Map.of("Segments", Pairs.map(List.of(text.split(",", -1)))))
                .toList();
    }

    static boolean isOfCluster(JsonValue volume) {
        return !volume.text("ClusterVolume", "ID").isEmpty();
    }

    static Row withFields(Row row, JsonValue volume) {
        boolean cluster = isOfCluster(volume);
        return row.with("Group", cluster ? volume.text("ClusterVolume", "Spec", "Group") : "N/A")
                .with("Availability", cluster ? volume.text("ClusterVolume", "Spec", "Availability") : "N/A")
                .with("Status", cluster ? volume.text("Status", "Message") : "N/A");
    }

    private static void update(Invocation invocation) {
        var name = invocation.first();
        if (!invocation.has("availability")) {
            throw invocation.failure("only the availability of a volume can be changed: add --availability");
        }
        var availability =
                ClusterVolumes.parse("availability", invocation.text("availability"), ClusterVolumeSpec.Use.values());
        invocation.call(
                ClusterVolumeCalls.update(),
                UpdateClusterVolumeRequest.newBuilder()
                        .setName(name)
                        .setAvailability(availability)
                        .build());
        invocation.print(name);
    }

    private static void detach(Invocation invocation) {
        var name = invocation.first();
        invocation.call(
                ClusterVolumeCalls.detach(),
                DetachClusterVolumeRequest.newBuilder()
                        .setName(name)
                        .setForce(invocation.is("force"))
                        .build());
        invocation.print(name);
    }
}
