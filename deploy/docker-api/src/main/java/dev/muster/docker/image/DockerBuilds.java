package dev.muster.docker.image;

import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import dev.muster.worker.build.Builds;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** {@code docker build} as the classic builder serves it, and {@code docker builder prune}. */
public record DockerBuilds(Builds builds, DockerTransfers transfers, InstantSource clock) {
    /** The advice for a client that asks for BuildKit. */
    public static final String NO_BUILDKIT =
            "this daemon has no BuildKit. Run `DOCKER_BUILDKIT=0 docker build` to build with this node's buildah, or"
                    + " use `muster build`. To let buildx start its own BuildKit, run musterd with --allow-privileged,"
                    + " and build with --load: without it, the image does not reach the node";

    /** The id of the build cache, which is one entry. */
    public static final String CACHE_ID = "buildah";

    public void addTo(Router router) {
        new DockerRouter(router, ImageFailures::status)
                .add(
                        "POST",
                        "/build",
                        Rule.of(UserRole.ADMIN, "BuildImage", ObjectType.IMAGE)
                                .recording(Recorded.REQUEST)
                                .objectIn(Rule.Place.QUERY, "t"),
                        request -> ProgressStream.serve(request, messages -> build(request, messages)))
                .add("POST", "/build/prune", Rule.of(UserRole.OPERATOR, "PruneBuild", ObjectType.OBJECT), this::prune);
    }

    private void build(DockerRequest request, ProgressStream messages) throws IOException, InterruptedException {
        var shown = request.isOn("q") ? ProgressStream.held() : messages;
        try {
            build(request, messages, new Caller(new BuildQuery(request), transfers, shown));
        } catch (RuntimeException e) {
            if (request.isOn("q")) {
                shown.passTo(messages);
            }
            throw e;
        }
    }

    private void build(DockerRequest request, ProgressStream messages, Caller client)
            throws IOException, InterruptedException {
        var query = client.query();
        var names = DockerTransfers.received(request, query::names);
        var id = DockerTransfers.received(request, () -> {
            var order = query.order();
            transfers.images().checkPlatform(request.query("platform"));
            builds.refusal().ifPresent(reason -> {
                throw new HttpFailure(501, reason);
            });
            return builds.build(order, request.exchange().body(), client);
        });
        transfers.events().image("create", id, id);
        for (var name : names) {
            transfers.images().tag(id, name);
            transfers.events().image("tag", id, name.familiar());
        }
        if (query.isSet("cachefrom")) {
            client.print("[Warning] --cache-from was not used: only this node's build cache is used\n");
        }
        messages.send(DockerJson.object().set("aux", DockerJson.object().put("ID", id)));
        if (request.isOn("q")) {
            messages.text(id + "\n");
        } else {
            messages.text("Successfully built " + DockerTransfers.shortId(id) + "\n");
            names.forEach(name -> messages.text("Successfully tagged " + name.familiar() + "\n"));
        }
    }

    private record Caller(BuildQuery query, DockerTransfers transfers, ProgressStream messages)
            implements Builds.Client {
        @Override
        public String provide(String image) throws InterruptedException {
            if (query.request().isOn("pull") || !isHere(image)) {
                transfers.pull(ImageService.reference(image), "", registryAuth(image), messages);
            }
            var found = transfers.images().handle(image);
            // The node keeps one platform of an image, which need not be the only one that runs here.
            if (query.isSet("platform")) {
                transfers.images().checkPlatform(query.request().query("platform"), List.of(found.digest()));
            }
            return found.digest();
        }

        private boolean isHere(String image) {
            try {
                transfers.images().find(image);
                return true;
            } catch (ImageFailure e) {
                if (e.kind() != ImageFailure.Kind.NOT_FOUND) {
                    throw e;
                }
                return false;
            }
        }

        @Override
        public String registryAuth(String image) {
            return query.registryAuth(image);
        }

        @Override
        public void print(String text) {
            messages.output(text);
        }
    }

    private void prune(DockerRequest request) throws IOException, InterruptedException {
        var filters = request.filters().stream()
                .map(filter -> filter.getKey().equals("unused-for")
                        ? filter.toBuilder().setKey("until").build()
                        : filter)
                .toList();
        var pruning = Pruning.of(filters, clock.instant());
        long kept = Math.max(bytes(request, "keep-storage"), bytes(request, "reserved-space"));
        long maxUsed = bytes(request, "max-used-space");
        long minFree = bytes(request, "min-free-space");
        var removed = builds.prune(use -> pruning.matches(Map.of(), use.lastUsed())
                && use.bytes() > kept
                && (maxUsed + minFree == 0 || (maxUsed > 0 && use.bytes() > maxUsed) || use.freeDiskBytes() < minFree));
        var body = DockerJson.object()
                .put("SpaceReclaimed", removed.map(Builds.CacheUse::bytes).orElse(0L));
        var deleted = body.putArray("CachesDeleted");
        removed.ifPresent(_ -> deleted.add(CACHE_ID));
        request.respond(body);
    }

    private static long bytes(DockerRequest request, String parameter) {
        return request.matching(parameter, "[0-9]{1,18}", "expected a number of bytes")
                .map(Long::valueOf)
                .orElse(0L);
    }
}
