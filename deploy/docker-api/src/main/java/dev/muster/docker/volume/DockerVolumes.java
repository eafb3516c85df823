package dev.muster.docker.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Filter;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.Pruning;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.volume.NodeVolumes;
import dev.muster.worker.volume.Volume;
import dev.muster.worker.volume.VolumeFailure;
import dev.muster.worker.volume.VolumeRequest;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The volumes of this node: {@code docker volume}. */
public final class DockerVolumes {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** In older API versions, pruning removes named volumes too. */
    private static final String ONLY_ANONYMOUS_SINCE = "1.42";

    private final NodeVolumes volumes;
    private final InstantSource clock;
    private final RandomGenerator random;

    /** @param random generates names for anonymous volumes; this class synchronizes the calls */
    public DockerVolumes(NodeVolumes volumes, InstantSource clock, RandomGenerator random) {
        this.volumes = volumes;
        this.clock = clock;
        this.random = random;
    }

    private static Rule changing(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.VOLUME).recording(Recorded.OUTCOME);
    }

    public void addTo(Router router) {
        router.add("GET", "/volumes", Rule.view(ObjectType.VOLUME), this::list)
                .add(
                        "POST",
                        "/volumes/create",
                        changing("CreateVolume").objectIn(Rule.Place.BODY, "Name"),
                        this::create)
                .add("POST", "/volumes/prune", changing("PruneVolume"), this::prune)
                .add("GET", "/volumes/{id}", Rule.view(ObjectType.VOLUME), this::inspect)
                .add("DELETE", "/volumes/{id}", changing("RemoveVolume"), this::remove);
    }

    private void list(Exchange exchange) throws IOException {
        List<Filter> filters = new DockerRequest(exchange).filters();
        ObjectNode body = JSON.createObjectNode();
        ArrayNode found = body.putArray("Volumes");
        body.putArray("Warnings");
        ask(() -> {
            var choice = VolumeChoice.of(filters, volumes.users().keySet());
            volumes.list().stream().filter(choice).forEach(volume -> found.add(VolumeJson.of(volume)));
            return found;
        });
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(body));
    }

    private void inspect(Exchange exchange) throws IOException {
        String name = new DockerRequest(exchange).id();
        Volume volume = ask(() -> volumes.inspect(name))
                .orElseThrow(() -> new HttpFailure(404, "get " + name + ": no such volume"));
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(VolumeJson.of(volume)));
    }

    private void create(Exchange exchange) throws IOException {
        JsonNode body = new DockerRequest(exchange).body();
        if (body.hasNonNull("ClusterVolumeSpec")) {
            throw new HttpFailure(501, "cluster volumes (CSI) are not supported");
        }
        Map<String, String> labels = texts(body, "Labels");
        String name = body.path("Name").asText("");
        if (name.isEmpty()) {
            name = name();
            labels.put(VolumeJson.ANONYMOUS, "");
        }
        String wanted = name;
        Volume volume = ask(() -> volumes.create(
                new VolumeRequest(wanted, body.path("Driver").asText(""), texts(body, "DriverOpts"), labels, false)));
        exchange.respond(201, "application/json", JSON.writeValueAsBytes(VolumeJson.of(volume)));
    }

    private String name() {
        byte[] bytes = new byte[32];
        synchronized (random) {
            random.nextBytes(bytes);
        }
        return HexFormat.of().formatHex(bytes);
    }

    private static Map<String, String> texts(JsonNode body, String field) {
        Map<String, String> texts = new LinkedHashMap<>();
        JsonNode found = body.path(field);
        if (!found.isMissingNode() && !found.isNull() && !found.isObject()) {
            throw new HttpFailure(400, "invalid JSON: " + field + " must be an object");
        }
        found.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
        return texts;
    }

    private void remove(Exchange exchange) throws IOException {
        DockerRequest request = new DockerRequest(exchange);
        ask(() -> {
            volumes.remove(request.id(), request.isOn("force"));
            return request.id();
        });
        exchange.respond(204);
    }

    private void prune(Exchange exchange) throws IOException {
        DockerRequest request = new DockerRequest(exchange);
        boolean named = request.isOlderThan(ONLY_ANONYMOUS_SINCE);
        List<Filter> others = new ArrayList<>();
        for (Filter filter : request.filters()) {
            if (filter.getKey().equals("all")) {
                named = VolumeChoice.isTrue(filter);
            } else if (filter.getKey().equals("until")) {
                throw new HttpFailure(400, "invalid filter 'until': volumes are not pruned by their age");
            } else {
                others.add(filter);
            }
        }
        boolean all = named;
        Pruning pruning = Pruning.of(others, clock.instant());
        NodeVolumes.Pruned pruned = ask(() -> volumes.prune(volume ->
                (all || VolumeJson.isAnonymous(volume)) && pruning.takes(volume.labels(), volume.createdAt())));
        ObjectNode body = JSON.createObjectNode();
        pruned.names().forEach(body.putArray("VolumesDeleted")::add);
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(body.put("SpaceReclaimed", pruned.bytes())));
    }

    private static <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (VolumeFailure failure) {
            int status = switch (failure.kind()) {
                case NOT_FOUND -> 404;
                case INVALID -> 400;
                case IN_USE -> 409;
                case UNSUPPORTED -> 501;
                case IO -> 500;
            };
            throw new HttpFailure(status, String.valueOf(failure.getMessage()));
        }
    }
}
