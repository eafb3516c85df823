package dev.muster.docker.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ClusterVolume;
import dev.muster.api.CreateClusterVolumeRequest;
import dev.muster.api.Filter;
import dev.muster.api.ListClusterVolumesRequest;
import dev.muster.api.RemoveClusterVolumeRequest;
import dev.muster.api.UpdateClusterVolumeRequest;
import dev.muster.api.VolumeNeed;
import dev.muster.api.call.ClusterVolumeCalls;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.volume.VolumeRemovals;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.volume.NodeVolumes;
import dev.muster.worker.volume.Volume;
import dev.muster.worker.volume.VolumeFailure;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The volumes of this node and, on a manager, the cluster volumes: {@code docker volume}. A name means the node's volume first.
 *
 * @param random generates names for anonymous volumes; this class synchronizes the calls
 * @param control throws the error for the caller while this node is not a manager
 */
public record DockerVolumes(
        NodeVolumes volumes, InstantSource clock, RandomGenerator random, Supplier<Control> control, Needs needs) {

    /** In older API versions, pruning removes named volumes too. */
    private static final String ONLY_ANONYMOUS_SINCE = "1.42";

    /**
     * The clients that send {@code force} only if their user asks for it. Compose, Terraform and many other programs always
     * send it, because in Docker it only ignores a missing volume.
     */
    private static final Pattern FORCES_ON_REQUEST = Pattern.compile("(muster|Docker-Client)/v?[0-9].*");

    private static final String NOT_ASKED = "no manager has said whether a service needs it";

    /** Asks the managers which of this node's volumes the cluster needs. */
    @FunctionalInterface
    public interface Needs {
        /** By name. Empty if this node is in a cluster, and gets no answer. */
        Optional<Map<String, VolumeNeed>> of(List<String> names);
    }

    private static Rule changing(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.VOLUME).recording(Recorded.OUTCOME);
    }

    public void addTo(Router router) {
        new DockerRouter(router, DockerVolumes::status)
                .get("/volumes", Rule.view(ObjectType.VOLUME), this::list)
                .add(
                        "POST",
                        "/volumes/create",
                        changing("CreateVolume").objectIn(Rule.Place.BODY, "Name"),
                        this::create)
                .add("POST", "/volumes/prune", changing("PruneVolume"), this::prune)
                .get("/volumes/{id...}", Rule.view(ObjectType.VOLUME), this::inspect)
                .add("PUT", "/volumes/{id}", ClusterVolumeCalls.update().rule(), this::update)
                .add("DELETE", "/volumes/{id...}", changing("RemoveVolume"), this::remove);
    }

    private JsonNode list(DockerRequest request) {
        var filter = VolumeFilter.of(request.filters(), volumes.users().keySet());
        ObjectNode body = DockerJson.object();
        var listed = body.putArray("Volumes");
        var warnings = body.putArray("Warnings");
        volumes.list().stream().filter(filter).map(VolumeJson::of).forEach(listed::add);
        try {
            for (var volume : clusterVolumes(request)) {
                var spec = volume.getSpec();
                var used = volume.getAttachmentsCount() > 0 ? Set.of(volume.getId()) : Set.<String>of();
                var plain = new Volume(
                        volume.getId(),
                        Map.of(),
                        spec.getAnnotations().getLabelsMap(),
                        Instant.EPOCH,
                        false,
                        Path.of(""),
                        spec.getDriver().getName());
                if (VolumeFilter.of(request.filters(), used).test(plain)) {
                    listed.add(ClusterVolumeJson.of(volume));
                }
            }
        } catch (RpcFailure e) {
            warnings.add("cluster volumes are not listed: " + e.text());
        }
        return body;
    }

    private Calls calls(DockerRequest request) {
        return new Calls(control.get(), request.exchange().caller());
    }

    /** None while this node is not a manager. */
    private List<ClusterVolume> clusterVolumes(DockerRequest request) {
        try {
            if (!control.get().clusterVolumes().any()) {
                return List.of();
            }
        } catch (ControlFailure _) {
            return List.of();
        }
        return calls(request)
                .call(ClusterVolumeCalls.list(), ListClusterVolumesRequest.getDefaultInstance())
                .getVolumesList();
    }

    private Optional<ClusterVolume> clusterVolume(DockerRequest request) {
        return clusterVolumes(request).stream()
                .filter(volume -> volume.getId().equals(request.id()))
                .findFirst();
    }

    /** Only the availability can change, so the version that the client has read does not matter. */
    private void update(DockerRequest request) throws IOException {
        var update = UpdateClusterVolumeRequest.newBuilder()
                .setName(request.id())
                .setAvailability(ClusterVolumeJson.availability(request.body().path("Spec")));
        calls(request).call(ClusterVolumeCalls.update(), update.build());
        request.exchange().respond(200);
    }

    private JsonNode inspect(DockerRequest request) {
        return volumes.inspect(request.id())
                .map(VolumeJson::of)
                .or(() -> clusterVolume(request).map(ClusterVolumeJson::of))
                .orElseThrow(() -> new HttpFailure(404, "get " + request.id() + ": no such volume"));
    }

    private void create(DockerRequest request) throws IOException {
        JsonNode body = request.body();

        Map<String, String> labels = texts(body, "Labels");
        String name = body.path("Name").asText("");
        if (body.hasNonNull("ClusterVolumeSpec")) {
            var spec = ClusterVolumeJson.read(body);
            spec.getAnnotationsBuilder().setName(name).putAllLabels(labels);
            var created = calls(request)
                    .call(
                            ClusterVolumeCalls.create(),
                            CreateClusterVolumeRequest.newBuilder()
                                    .setSpec(spec)
                                    .build());

            request.respond(201, ClusterVolumeJson.of(created.getVolume()));
            return;
        }
        if (name.isEmpty()) {
            name = name();
            labels.put(Volume.ANONYMOUS_LABEL, "");
        }
        LabelPlace.VOLUME
                .refusal(labels, volumes.inspect(name).map(Volume::labels).orElse(Map.of()))
                .ifPresent(refusal -> {
                    throw new HttpFailure(400, refusal);
                });
        Volume volume = volumes.create(
                new VolumeRequest(name, body.path("Driver").asText(""), texts(body, "DriverOpts"), labels, false));
        request.respond(201, VolumeJson.of(volume));
    }

    private String name() {
        byte[] bytes = new byte[32];
        synchronized (random) {
            random.nextBytes(bytes);
        }
        return HexFormat.of().formatHex(bytes);
    }

    static Map<String, String> texts(JsonNode body, String field) {
        Map<String, String> texts = new LinkedHashMap<>();
        JsonNode found = body.path(field);
        if (!found.isMissingNode() && !found.isNull() && !found.isObject()) {
            throw new HttpFailure(400, "invalid JSON: " + field + " must be an object");
        }
        found.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
        return texts;
    }

    private void remove(DockerRequest request) throws IOException {
        if (volumes.inspect(request.id()).isEmpty() && clusterVolume(request).isPresent()) {
            var removal = RemoveClusterVolumeRequest.newBuilder()
                    .setName(request.id())
                    .setForce(request.isOn("force"));
            calls(request).call(ClusterVolumeCalls.remove(), removal.build());
        } else {
            requireUnneeded(request);
            volumes.remove(request.id(), request.isOn("force"));
        }
        request.exchange().respond(204);
    }

    private void requireUnneeded(DockerRequest request) {
        String name = request.id();
        boolean forced = request.isOn("force")
                && request.exchange()
                        .header("User-Agent")
                        .filter(FORCES_ON_REQUEST.asMatchPredicate())
                        .isPresent();
        if (forced || volumes.inspect(name).isEmpty()) {
            return;
        }
        // Force would not help against these users, so they come first.
        volumes.requireUnused(name);
        needs.of(List.of(name))
                .map(found -> Optional.ofNullable(found.get(name)).flatMap(VolumeRemovals::obstacle))
                .orElse(Optional.of(NOT_ASKED))
                .ifPresent(obstacle -> {
                    throw new HttpFailure(409, VolumeRemovals.refusal(name, obstacle));
                });
    }

    private void prune(DockerRequest request) throws IOException {
        boolean named = request.isOlderThan(ONLY_ANONYMOUS_SINCE);
        List<Filter> others = new ArrayList<>();
        for (Filter filter : request.filters()) {
            if (filter.getKey().equals("all")) {
                named = VolumeFilter.isTrue(filter);
            } else if (filter.getKey().equals("until")) {
                throw new HttpFailure(400, "invalid filter 'until': volumes are not pruned by their age");
            } else {
                others.add(filter);
            }
        }
        boolean all = named;
        Pruning pruning = Pruning.of(others, clock.instant());
        var chosen = volumes.list().stream()
                .filter(volume -> (all || volume.unnamed()) && pruning.matches(volume.labels(), volume.createdAt()))
                .toList();
        var needed = needs.of(chosen.stream().map(Volume::name).toList());
        var unneeded = chosen.stream()
                .filter(volume -> needed.filter(found -> !found.containsKey(volume.name()))
                        .isPresent())
                .collect(Collectors.toSet());
        NodeVolumes.Pruned pruned = volumes.prune(unneeded::contains);
        ObjectNode body = DockerJson.object();
        if (needed.isEmpty() && !chosen.isEmpty()) {
            body.put("Warning", "All volumes are kept, because no manager has said which ones services need");
        }
        pruned.names().forEach(body.putArray("VolumesDeleted")::add);
        request.respond(body.put("SpaceReclaimed", pruned.bytes()));
    }

    private static int status(RuntimeException failure) {
        if (!(failure instanceof VolumeFailure volume)) {
            throw failure;
        }
        return switch (volume.kind()) {
            case NOT_FOUND -> 404;
            case INVALID -> 400;
            case IN_USE -> 409;
            case UNSUPPORTED -> 501;
            case IO -> 500;
        };
    }
}
