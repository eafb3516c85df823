package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ImageReference;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.RemovedImages;
import dev.muster.worker.image.UserImage;
import dev.muster.worker.image.UserImages;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The images that this node has: {@code docker images}, {@code tag}, {@code rmi}. */
public final class DockerImages {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final UserImages images;
    private final Supplier<Optional<Set<String>>> ofServices;
    private final InstantSource clock;
    private final HostEvents events;

    /**
     * Serves this node's images.
     *
     * @param ofServices the images that the cluster's services name; empty unless this node is a manager
     */
    public DockerImages(
            UserImages images, Supplier<Optional<Set<String>>> ofServices, InstantSource clock, HostEvents events) {
        this.ofServices = ofServices;
        this.events = events;
        this.images = images;
        this.clock = clock;
    }

    private static Rule changing(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.IMAGE).recording(Recorded.OUTCOME);
    }

    public void addTo(Router router) {
        router.add("GET", "/images/json", Rule.view(ObjectType.IMAGE), this::list)
                .add("GET", "/images/search", Rule.view(ObjectType.IMAGE), DockerImages::search)
                .add(
                        "GET",
                        "/images/{name...}/json",
                        Rule.view(ObjectType.IMAGE),
                        exchange -> respond(exchange, ImageJson.inspect(find(exchange))))
                .add(
                        "GET",
                        "/images/{name...}/history",
                        Rule.view(ObjectType.IMAGE),
                        exchange -> respond(exchange, ImageJson.history(find(exchange))))
                .add("POST", "/images/{name...}/tag", changing("TagImage"), this::tag)
                .add("POST", "/images/prune", changing("PruneImage"), this::prune)
                .add("POST", "/build/prune", Rule.of(UserRole.OPERATOR, "PruneBuild", ObjectType.OBJECT), exchange -> {
                    // Nothing is built here, so there is no build cache. `docker system prune` calls this route.
                    ObjectNode nothing = JSON.createObjectNode().put("SpaceReclaimed", 0);
                    nothing.putArray("CachesDeleted");
                    respond(exchange, nothing);
                })
                .add("DELETE", "/images/{name...}", changing("RemoveImage"), this::remove);
    }

    private static void respond(Exchange exchange, JsonNode body) throws IOException {
        exchange.respond(200, "application/json", JSON.writeValueAsBytes(body));
    }

    private UserImage find(Exchange exchange) {
        return ImageAnswers.ask(() -> images.find(exchange.pathParameter("name")));
    }

    private static void search(Exchange exchange) {
        throw new HttpFailure(
                501,
                "searching for images is not supported: only Docker Hub has a search, and this daemon asks no registry"
                        + " that nothing here needs. Search at https://hub.docker.com/search");
    }

    private void list(Exchange exchange) throws IOException {
        DockerRequest request = new DockerRequest(exchange);
        var filters = request.filters();
        ArrayNode body = ImageAnswers.ask(() -> {
            var choice = ImageChoice.listed(filters, images::find, clock.instant());
            List<UserImage> all = images.list();
            Map<UserImage.Layer, Long> users = all.stream()
                    .flatMap(image -> image.layers().stream())
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
            ArrayNode found = JSON.createArrayNode();
            all.stream()
                    .filter(choice)
                    .sorted(Comparator.comparing(ImageJson::created).reversed())
                    .forEach(image -> {
                        ObjectNode json = ImageJson.summary(ImageChoice.named(image, filters));
                        if (request.isOn("shared-size")) {
                            json.put("SharedSize", sharedBytes(image, users));
                        }
                        found.add(json);
                    });
            return found;
        });
        respond(exchange, body);
    }

    private static long sharedBytes(UserImage image, Map<UserImage.Layer, Long> users) {
        return image.layers().stream()
                .filter(layer -> users.getOrDefault(layer, 0L) > 1)
                .mapToLong(UserImage.Layer::bytes)
                .sum();
    }

    private void tag(Exchange exchange) throws IOException {
        DockerRequest request = new DockerRequest(exchange);
        ImageAnswers.ask(() -> {
            ImageReference name = reference(request.query("repo"), request.query("tag"));
            images.tag(exchange.pathParameter("name"), name);
            events.image("tag", images.find(name.toString()).digest(), name.familiar());
            return name;
        });
        exchange.respond(201);
    }

    /** @param tag a tag or digest that overrides the one in the name; empty to use the name as it is */
    static ImageReference reference(String name, String tag) {
        ImageReference named = ImageService.reference(name);
        return tag.isEmpty() ? named : ImageService.reference(named.name() + (tag.indexOf(':') >= 0 ? "@" : ":") + tag);
    }

    private void remove(Exchange exchange) throws IOException {
        boolean force = new DockerRequest(exchange).isOn("force");
        respond(exchange, report(ImageAnswers.ask(() -> images.remove(exchange.pathParameter("name"), force))));
    }

    /** Publishes events for the removed images, and returns the same list for the client. */
    private ArrayNode report(RemovedImages removed) {
        removed.untagged().forEach(name -> events.image("untag", name, name));
        removed.deleted().forEach(id -> events.image("delete", id, id));
        ArrayNode items = JSON.createArrayNode();
        removed.untagged().forEach(name -> items.addObject().put("Untagged", name));
        removed.deleted().forEach(id -> items.addObject().put("Deleted", id));
        return items;
    }

    private void prune(Exchange exchange) throws IOException {
        var choice = ImageChoice.pruned(new DockerRequest(exchange).filters(), clock.instant());
        UserImages.Pruned pruned = ImageAnswers.ask(() -> {
            Set<String> needed = images.neededByServices(ofServices.get());
            return images.prune(choice.and(image -> !needed.contains(image.digest())));
        });
        ObjectNode body = JSON.createObjectNode();
        body.set("ImagesDeleted", report(pruned.removed()));
        respond(exchange, body.put("SpaceReclaimed", pruned.bytes()));
    }
}
