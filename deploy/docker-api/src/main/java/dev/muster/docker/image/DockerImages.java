package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.image.ImageReference;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.local.RemovedImages;
import dev.muster.worker.image.local.UserImage;
import dev.muster.worker.image.local.UserImages;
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

/**
 * The images that this node has: {@code docker images}, {@code tag}, {@code rmi}.
 *
 * @param ofServices the images that the cluster's services name; empty unless this node is a manager
 */
public record DockerImages(
        UserImages images, Supplier<Optional<Set<String>>> ofServices, InstantSource clock, HostEvents events) {

    private static final String NO_SEARCH =
            "searching for images is not supported: only Docker Hub offers a search, and this daemon only contacts"
                    + " registries that its images need. Search at https://hub.docker.com/search";

    private static Rule changing(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.IMAGE).recording(Recorded.OUTCOME);
    }

    public void addTo(Router router) {
        var view = Rule.view(ObjectType.IMAGE);
        new DockerRouter(router, ImageFailures::status)
                .get("/images/json", view, this::list)
                .get("/images/search", view, _ -> {
                    throw new HttpFailure(501, NO_SEARCH);
                })
                .get("/images/{name...}/json", view, request -> ImageJson.inspect(images.find(request.name())))
                .get("/images/{name...}/history", view, request -> ImageJson.history(images.find(request.name())))
                .add("POST", "/images/{name...}/tag", changing("TagImage"), this::tag)
                .add("POST", "/images/prune", changing("PruneImage"), this::prune)
                .add("DELETE", "/images/{name...}", changing("RemoveImage"), this::remove);
    }

    private JsonNode list(DockerRequest request) {
        var filters = request.filters();

        var filter = ImageFilter.listed(filters, images::find, clock.instant());
        List<UserImage> all = images.list();
        Map<UserImage.Layer, Long> users = all.stream()
                .flatMap(image -> image.layers().stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        ArrayNode found = DockerJson.array();
        all.stream()
                .filter(filter)
                .sorted(Comparator.comparing(ImageJson::created).reversed())
                .forEach(image -> {
                    ObjectNode json = ImageJson.summary(ImageFilter.named(image, filters));
                    if (request.isOn("shared-size")) {
                        json.put("SharedSize", sharedBytes(image, users));
                    }
                    found.add(json);
                });
        return found;
    }

    private static long sharedBytes(UserImage image, Map<UserImage.Layer, Long> users) {
        return image.layers().stream()
                .filter(layer -> users.getOrDefault(layer, 0L) > 1)
                .mapToLong(UserImage.Layer::bytes)
                .sum();
    }

    private void tag(DockerRequest request) throws IOException, InterruptedException {
        ImageReference name = reference(request.query("repo"), request.query("tag"));
        images.tag(request.name(), name);
        if (request.isOn("registry-first")) {
            images.preferRegistry(name);
        }
        events.image("tag", images.find(name.toString()).digest(), name.familiar());

        request.exchange().respond(201);
    }

    /** @param tag a tag or digest that overrides the one in the name; empty to use the name as it is */
    static ImageReference reference(String name, String tag) {
        ImageReference named = ImageService.reference(name);
        return tag.isEmpty() ? named : ImageService.reference(named.name() + (tag.indexOf(':') >= 0 ? "@" : ":") + tag);
    }

    /** The name for an image that is about to be made. */
    public static ImageReference newName(String name, String tag) {
        ImageReference named = reference(name, tag);
        if (named.digest().isPresent()) {
            throw new HttpFailure(400, "refusing to create a tag with a digest reference");
        }
        return named;
    }

    private void remove(DockerRequest request) throws IOException, InterruptedException {
        request.respond(report(images.remove(request.name(), request.isOn("force"))));
    }

    /** Publishes events for the removed images, and returns the same list for the client. */
    private ArrayNode report(RemovedImages removed) {
        removed.untagged().forEach(name -> events.image("untag", name, name));
        removed.deleted().forEach(id -> events.image("delete", id, id));
        ArrayNode items = DockerJson.array();
        removed.untagged().forEach(name -> items.addObject().put("Untagged", name));
        removed.deleted().forEach(id -> items.addObject().put("Deleted", id));
        return items;
    }

    private void prune(DockerRequest request) throws IOException, InterruptedException {
        var filter = ImageFilter.pruned(request.filters(), clock.instant());

        Set<String> needed = images.neededByServices(ofServices.get());
        var pruned = images.prune(filter.and(image -> !needed.contains(image.digest())));
        ObjectNode body = DockerJson.object();
        body.set("ImagesDeleted", report(pruned.removed()));
        request.respond(body.put("SpaceReclaimed", pruned.bytes()));
    }
}
