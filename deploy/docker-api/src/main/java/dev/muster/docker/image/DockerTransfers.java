package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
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
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.local.ImageArchive;
import dev.muster.worker.image.local.PulledImage;
import dev.muster.worker.image.local.PushedImage;
import dev.muster.worker.image.local.UserImages;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Image transfers to and from this node: {@code docker pull}, {@code push}, {@code save}, {@code load} and
 * {@code import}.
 *
 * @param shared gives the digest of a name that the cluster shares
 */
public record DockerTransfers(UserImages images, HostEvents events, Function<ImageReference, Optional<String>> shared) {
    private static final int SHORT_ID = 12;

    private static Rule transfer(String action) {
        return Rule.of(UserRole.OPERATOR, action, ObjectType.IMAGE).recording(Recorded.REQUEST);
    }

    public void addTo(Router router) {
        new DockerRouter(router, ImageFailures::status)
                .add(
                        "POST",
                        "/images/create",
                        transfer("PullImage").objectIn(Rule.Place.QUERY, "fromImage"),
                        this::create)
                .add("POST", "/images/load", transfer("LoadImage"), this::load)
                .add("POST", "/images/{name...}/push", transfer("PushImage"), this::push)
                .add(
                        "GET",
                        "/images/get",
                        transfer("SaveImage").objectIn(Rule.Place.QUERY, "names"),
                        request -> save(request, request.exchange().queryAll("names")))
                .add(
                        "GET",
                        "/images/{name...}/get",
                        transfer("SaveImage"),
                        request -> save(request, List.of(request.name())));
    }

    private void create(DockerRequest request) throws IOException {
        if (!request.query("fromImage").isEmpty()) {
            pull(request);
        } else {
            importFiles(request);
        }
    }

    private void pull(DockerRequest request) throws IOException {
        String name = request.query("fromImage");
        String tag = request.query("tag");
        String auth = request.registryAuth();
        ProgressStream.serve(request, messages -> {
            ImageReference ref = DockerImages.reference(name, tag);
            List<ImageReference> wanted =
                    hasTag(name) || !tag.isEmpty() ? List.of(ref) : images.tagsAtRegistry(ref, auth);
            for (ImageReference each : wanted) {
                pull(each, request.query("platform"), auth, messages);
            }
        });
    }

    /** Whether the name has a tag or a digest. */
    private static boolean hasTag(String name) {
        return name.indexOf('@') >= 0 || name.lastIndexOf(':') > name.lastIndexOf('/');
    }

    void pull(ImageReference ref, String platform, String auth, ProgressStream messages) throws InterruptedException {
        var started = new AtomicBoolean();
        PullProgress progress = (layer, phase, done, total) -> {
            String id = shortId(layer);
            if (!started.getAndSet(true)) {
                messages.send(DockerJson.object()
                        .put("status", "Pulling from " + ref.repository())
                        .put("id", ref.reference()));
            }
            switch (phase) {
                case PRESENT -> messages.status(id, "Already exists");
                case WAITING -> messages.status(id, "Pulling fs layer");
                case DOWNLOADING -> messages.count(id, "Downloading", done, total);
                case DOWNLOADED -> messages.status(id, "Download complete");
                case UNPACKED -> messages.status(id, "Pull complete");
            }
        };
        images.checkPlatform(platform);
        var digest = shared.apply(ref);
        PulledImage pulled = digest.isPresent()
                ? images.pullShared(ref, digest.get(), progress)
                : images.pull(ref, platform, auth, progress);
        if (digest.isPresent()) {
            messages.status(ref.familiar() + " is shared with the cluster, so it was not pulled from a registry");
        }
        events.image("pull", ref.familiar(), ref.familiarName());
        messages.status("Digest: " + pulled.digest());
        messages.status(
                (pulled.downloaded() ? "Status: Downloaded newer image for " : "Status: Image is up to date for ")
                        + ref.familiar());
    }

    static String shortId(String digest) {
        int start = digest.indexOf(':') + 1;
        return digest.substring(start, start + SHORT_ID);
    }

    private void push(DockerRequest request) throws IOException {
        String name = request.name();
        String tag = request.query("tag");
        String auth = request.registryAuth();
        ProgressStream.serve(request, messages -> {
            ImageReference ref = DockerImages.reference(name, tag);
            if (ref.tag().isEmpty()) {
                throw new HttpFailure(400, "cannot push a digest reference");
            }
            List<ImageReference> wanted = hasTag(name) || !tag.isEmpty() ? List.of(ref) : images.tags(ref);
            if (wanted.isEmpty()) {
                throw new HttpFailure(404, "An image does not exist locally with the tag: " + ref.familiarName());
            }
            for (ImageReference each : wanted) {
                push(each, auth, messages);
            }
        });
    }

    private void push(ImageReference ref, String auth, ProgressStream messages) throws InterruptedException {
        // Fails before the response starts if this node does not have the image.
        images.find(ref.toString());
        messages.status("The push refers to repository [" + ref.name() + "]");
        if (shared.apply(ref).isPresent()) {
            messages.status(
                    "Deploys use the shared image with this name, not the registry's, until you run `muster image"
                            + " unshare " + ref.familiar() + "`");
        }
        PushedImage pushed = images.push(ref, auth, (layer, phase, done, total) -> {
            String id = shortId(layer);
            switch (phase) {
                case PRESENT -> messages.status(id, "Layer already exists");
                case WAITING -> messages.status(id, "Waiting");
                case DOWNLOADING -> messages.count(id, "Pushing", done, total);
                case DOWNLOADED, UNPACKED -> messages.status(id, "Pushed");
            }
        });
        events.image("push", ref.familiar(), ref.familiarName());
        if (pushed.ofIndex()) {
            messages.status("Only the image for this node was pushed: the node has no images for other platforms");
        }
        String tag = ref.tag().orElse("latest");
        messages.status(tag + ": digest: " + pushed.digest() + " size: " + pushed.bytes());
        ObjectNode result = DockerJson.object();
        result.putObject("progressDetail");
        result.putObject("aux").put("Tag", tag).put("Digest", pushed.digest()).put("Size", pushed.bytes());
        messages.send(result);
    }

    private void load(DockerRequest request) throws IOException {
        boolean quiet = request.isOn("quiet");
        List<String> platforms = platforms(request);
        // Docker's clients look for the error of a load among its messages.
        ProgressStream.serve(request, false, messages -> {
            PullProgress progress = quiet
                    ? PullProgress.ignored()
                    : (layer, phase, done, total) -> {
                        if (phase == PullProgress.Phase.DOWNLOADING) {
                            messages.count(shortId(layer), "Loading layer", done, total);
                        }
                    };
            List<String> loaded = received(request, () -> {
                platforms.forEach(images::checkPlatform);
                return images.load(request.exchange().body(), progress);
            });
            for (String name : loaded) {
                events.image("load", name, name);
                String what = name.startsWith("sha256:") ? "Loaded image ID: " : "Loaded image: ";
                messages.text(what + name + "\n");
            }
        });
    }

    /** The platforms of {@code save} and {@code load}, which come as JSON, in the form linux/arm/v7. */
    private static List<String> platforms(DockerRequest request) {
        return request.exchange().queryAll("platform").stream()
                .filter(text -> !text.isEmpty())
                .map(DockerTransfers::platform)
                .toList();
    }

    private static String platform(String text) {
        JsonNode json = DockerJson.parseOrMissing(text);
        if (!json.hasNonNull("os") || !json.hasNonNull("architecture")) {
            throw new HttpFailure(400, "invalid platform " + text + ": expected JSON with os and architecture");
        }
        String variant = json.path("variant").asText("");
        return json.get("os").asText() + "/" + json.get("architecture").asText()
                + (variant.isEmpty() ? "" : "/" + variant);
    }

    /** Consumes the body of a request. */
    @FunctionalInterface
    interface Receiving<T> {
        T run() throws IOException, InterruptedException;
    }

    /**
     * A client reads the response only after it has sent everything, so the body of a refused request is still read to
     * its end.
     */
    static <T> T received(DockerRequest request, Receiving<T> work) throws IOException, InterruptedException {
        try {
            return work.run();
        } catch (ImageFailure | HttpFailure e) {
            request.exchange().body().transferTo(OutputStream.nullOutputStream());
            throw e;
        }
    }

    private void importFiles(DockerRequest request) throws IOException {
        String source = request.query("fromSrc");
        if (source.isEmpty()) {
            throw new HttpFailure(400, "fromImage or fromSrc must specify an image");
        }
        if (!source.equals("-")) {
            throw new HttpFailure(
                    501,
                    "the daemon does not download files: download " + source
                            + " yourself, as in `curl -L URL | docker import - NAME`");
        }
        String repository = request.query("repo");
        ProgressStream.serve(request, messages -> {
            String id = received(request, () -> {
                Optional<ImageReference> name = repository.isEmpty()
                        ? Optional.empty()
                        : Optional.of(DockerImages.reference(repository, request.query("tag")));
                return images.importFiles(
                        request.exchange().body(),
                        name,
                        request.query("platform"),
                        request.query("message"),
                        request.exchange().queryAll("changes"));
            });
            events.image("import", id, id);
            messages.status(id);
        });
    }

    private void save(DockerRequest request, List<String> names) throws IOException, InterruptedException {
        if (names.isEmpty()) {
            throw new HttpFailure(400, "names must specify at least one image");
        }
        platforms(request).forEach(platform -> images.checkPlatform(platform, names));
        try (ImageArchive archive = images.save(names)) {
            OutputStream out = request.exchange().stream(200, "application/x-tar");
            archive.writeTo(out);
            // Closed only on success: otherwise a truncated archive would look complete.
            out.close();
            names.forEach(name -> events.image("save", name, name));
        }
    }
}
