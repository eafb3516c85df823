package dev.muster.stack.convert;

import dev.muster.api.BindOptions;
import dev.muster.api.Mount;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.VolumeOptions;
import dev.muster.api.text.LetterCase;
import dev.muster.api.volume.ClusterVolumes;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.BindRecursion;
import dev.muster.stack.grammar.Vocabulary;
import java.util.List;
import java.util.Optional;

/** Converts a service's volumes from the long form to mounts. Named volumes are looked up among the stack's volumes. */
record VolumeConverter(Namespace namespace, Value.Mapping volumes, Problems problems) {
    private static final List<String> KINDS = List.of("bind", "volume", "tmpfs");

    /** The mount for a volume. If the volume is invalid, adds a problem and returns empty. */
    Optional<Mount> mount(String service, Value.Mapping volume) {
        String type = volume.text("type").isEmpty() ? "volume" : volume.text("type");
        Mount.Builder mount = Mount.newBuilder()
                .setTarget(volume.text("target"))
                .setReadOnly(volume.flag("read_only"))
                .setConsistency(volume.text("consistency"));
        if (volume.text("target").isEmpty()) {
            return refuse(service, volume, "invalid volume: field Target must not be empty");
        }
        for (String kind : KINDS) {
            if (!kind.equals(type) && volume.find(kind).isPresent()) {
                return refuse(service, volume, kind + " options are incompatible with type " + type);
            }
        }
        String source = volume.text("source");
        return switch (type) {
            case "volume" -> named(service, volume, mount.setType(Mount.Type.VOLUME));
            case "bind" ->
                source.isEmpty()
                        ? refuse(service, volume, "invalid bind source, source cannot be empty")
                        : bind(service, volume, mount.setSource(source).setType(Mount.Type.BIND));
            case "tmpfs" ->
                source.isEmpty()
                        ? Optional.of(tmpfs(volume, mount.setType(Mount.Type.TMPFS)))
                        : refuse(service, volume, "invalid tmpfs source, source must be empty");
            case "cluster" -> cluster(service, volume, mount.setType(Mount.Type.CLUSTER));
            case "npipe" ->
                source.isEmpty()
                        ? refuse(service, volume, "invalid " + type + " source, source cannot be empty")
                        : refuse(service, volume, "volumes of type " + type + " are not supported yet");
            default -> refuse(service, volume, "volume type must be volume, bind, tmpfs, npipe, or cluster");
        };
    }

    private Optional<Mount> refuse(String service, Value.Mapping volume, String message) {
        problems.add(volume.at(), "service " + service + ": " + message);
        return Optional.empty();
    }

    private Optional<Mount> bind(String service, Value.Mapping volume, Mount.Builder mount) {
        Optional<Value.Mapping> written = volume.mapping("bind");
        if (written.isEmpty()) {
            return Optional.of(mount.build());
        }
        BindOptions.Builder options = mount.getBindBuilder()
                .setPropagation(LetterCase.lower(written.get().text("propagation")))
                .setCreateMountpoint(written.get().flag("create_host_path"));
        Optional<BindRecursion> recursion =
                Vocabulary.BIND_RECURSION.find(written.get().text("recursive"));
        if (recursion.isEmpty()) {
            return refuse(service, volume, "bind.recursive must be " + Vocabulary.BIND_RECURSION.choice());
        }
        recursion.get().put(options);
        return Optional.of(mount.build());
    }

    private static Mount tmpfs(Value.Mapping volume, Mount.Builder mount) {
        volume.mapping("tmpfs").ifPresent(tmpfs -> {
            TmpfsOptions.Builder options = mount.getTmpfsBuilder();
            tmpfs.scalar("size").flatMap(Value.Scalar::integer).ifPresent(options::setSizeBytes);
            tmpfs.scalar("mode").flatMap(Value.Scalar::integer).ifPresent(mode -> options.setMode(mode.intValue()));
        });
        return mount.build();
    }

    private Optional<Mount> cluster(String service, Value.Mapping volume, Mount.Builder mount) {
        String source = volume.text("source");
        if (source.isEmpty()) {
            return refuse(service, volume, "invalid cluster source, source cannot be empty");
        }
        if (source.startsWith(ClusterVolumes.GROUP)) {
            return Optional.of(mount.setSource(source).build());
        }
        var declared = volumes.mapping(source)
                .filter(entry -> entry.flag("external")
                        || entry.find(ClusterVolumeConverter.KEY).isPresent());
        if (declared.isEmpty()) {
            return refuse(
                    service,
                    volume,
                    "cluster volume \"" + source
                            + "\" must be in the top-level volumes section, with x-cluster-spec or as external");
        }
        return Optional.of(
                mount.setSource(namespace.nameOf(source, declared.get())).build());
    }

    private Optional<Mount> named(String service, Value.Mapping volume, Mount.Builder mount) {
        String source = volume.text("source");
        VolumeOptions.Builder options = VolumeOptions.newBuilder();
        volume.mapping("volume")
                .ifPresent(own -> options.setNoCopy(own.flag("nocopy")).setSubpath(own.text("subpath")));
        if (source.isEmpty()) {
            return Optional.of(options.getNoCopy() ? mount.setVolume(options).build() : mount.build());
        }
        Value.Field field = volumes.fields().get(source);
        if (field == null) {
            problems.add(
                    volume.at(),
                    "service " + service + ": undefined volume \"" + source + "\"",
                    "define it in the top-level volumes section, or begin a path with ./");
            return Optional.empty();
        }
        Value.Mapping entry = (Value.Mapping) field.value();
        if (entry.find("x-cluster-spec").isPresent()) {
            problems.add(
                    entry.keyAt("x-cluster-spec"),
                    "volume " + source + " is a cluster volume, but service " + service
                            + " mounts it as a local volume",
                    "use the long syntax, with type: cluster");
        }
        mount.setSource(namespace.nameOf(source, entry));
        if (!entry.flag("external")) {
            options.putAllLabels(namespace.labels(entry));
            Namespace.driver(entry, "driver", "driver_opts").ifPresent(options::setDriver);
        }
        return Optional.of(mount.setVolume(options).build());
    }
}
