package dev.muster.stack.convert;

import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiTopology;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.rpc.RpcFailure;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.ByteSize;
import java.util.List;
import java.util.Optional;

/** Converts a volume with {@code x-cluster-spec}, whose keys are those of Docker's command. */
record ClusterVolumeConverter(Namespace namespace, Value.Mapping stack, Problems problems) {
    static final String KEY = "x-cluster-spec";

    /** If the volume is invalid, adds a problem and returns empty. */
    Optional<ClusterVolumeSpec> convert(String name, Value.Mapping entry) {
        var spec = ClusterVolumeSpec.newBuilder().setAnnotations(namespace.annotations(name, entry));
        Namespace.driver(entry, "driver", "driver_opts").ifPresent(spec::setDriver);
        Optional<String> problem;
        try {
            fill(spec, entry.part(KEY));
            problem = ClusterVolumes.problem(spec.build());
        } catch (RpcFailure | SyntaxFailure e) {
            problem = Optional.of(
                    "volume " + name + ": " + (e instanceof RpcFailure refusal ? refusal.text() : e.getMessage()));
        }
        problem.ifPresent(text -> problems.add(entry.keyAt(KEY), text));
        return problem.isPresent() ? Optional.empty() : Optional.of(spec.build());
    }

    private void fill(ClusterVolumeSpec.Builder spec, Value.Mapping written) {
        var mode = written.part("access_mode");
        if (mode.find("block_volume").isPresent()) {
            throw new SyntaxFailure("block volumes are not supported: use mount_volume");
        }
        var files = mode.part("mount_volume");
        var range = written.part("capacity_range");
        var places = written.part("accessibility_requirements");
        spec.setGroup(written.text("group"))
                .setScope(ClusterVolumes.parse("scope", mode.text("scope"), ClusterVolumeSpec.Scope.values()))
                .setSharing(ClusterVolumes.parse("sharing", mode.text("sharing"), ClusterVolumeSpec.Sharing.values()))
                .setAvailability(ClusterVolumes.parse(
                        "availability", written.text("availability"), ClusterVolumeSpec.Use.values()))
                .setFsType(files.text("fs_type"))
                .setRequiredBytes(bytes(range.text("required_bytes")))
                .setLimitBytes(bytes(range.text("limit_bytes")))
                .addAllRequisite(topologies(places, "requisite"))
                .addAllPreferred(topologies(places, "preferred"));
        files.items("mount_flags").forEach(flag -> spec.addMountFlags(((Value.Scalar) flag).text()));
        for (var item : written.items("secrets")) {
            var secret = ((Value.Mapping) item).text("secret");
            var declared = stack.part("secrets").mapping(secret);
            if (declared.filter(own -> !own.flag("external")).isPresent()) {
                throw new SyntaxFailure(
                        "secret " + secret + " must be external, because the volume outlives the stack");
            }
            spec.putSecrets(
                    ((Value.Mapping) item).text("key"),
                    declared.map(own -> namespace.nameOf(secret, own)).orElse(secret));
        }
    }

    private static long bytes(String text) {
        return text.isEmpty() ? 0 : ByteSize.parse(text);
    }

    private static List<CsiTopology> topologies(Value.Mapping places, String key) {
        return places.items(key).stream()
                .map(item -> CsiTopology.newBuilder()
                        .putAllSegments(((Value.Mapping) item).part("segments").texts())
                        .build())
                .toList();
    }
}
