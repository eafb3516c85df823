package dev.muster.worker.image.local;

import dev.muster.api.Digests;
import dev.muster.api.image.Architectures;
import dev.muster.api.image.ImageReference;
import dev.muster.containerd.images.Image;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.format.ImagePlatform;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.store.ImageRecords;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.SnapshotSizes;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The images of this node as its users see and change them. An image that they pull, load or name stays until they
 * remove its name. Thread-safe; throws {@link ImageFailure}, and {@link RuntimeFailure} if containerd does not answer.
 */
public final class UserImages {

    private final ContainerdImages images;
    private final ImageParts parts;
    private final ImageLoad load;
    private final ImageImport imports;
    private final ImageRemoval removal;
    private final NodeTrust trust;

    UserImages(ContainerdImages images, ImageParts parts, ImageLoad load, ImageImport imports, ImageRemoval removal) {
        this.images = images;
        this.parts = parts;
        this.load = load;
        this.imports = imports;
        this.removal = removal;
        this.trust = new NodeTrust(parts, images.logins());
    }

    public NodeTrust trust() {
        return trust;
    }

    /** All images for this node's platform, sorted by id. */
    public List<UserImage> list() {
        SnapshotSizes sizes = new SnapshotSizes(parts.client());
        Map<String, List<Image>> byDigest = parts.records().all().stream()
                .collect(Collectors.groupingBy(
                        image -> image.getTarget().getDigest(), TreeMap::new, Collectors.toList()));
        List<UserImage> found = new ArrayList<>();
        byDigest.forEach((digest, names) -> show(digest, names, sizes).ifPresent(found::add));
        return found;
    }

    /** Empty if the image is being removed. */
    private Optional<UserImage> show(String digest, List<Image> names, SnapshotSizes sizes) {
        Optional<StoredImage> stored = parts.read(digest);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        StoredImage image = stored.get();
        List<UserImage.Layer> layers = new ArrayList<>();
        try {
            for (int count = 1; count <= image.diffIds().size(); count++) {
                String chainId = Digests.chainId(image.diffIds(), count);
                layers.add(new UserImage.Layer(chainId, sizes.bytes(chainId)));
            }
        } catch (RuntimeFailure e) {
            if (e.kind() == RuntimeFailure.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
        List<String> shown = names.stream()
                .map(Image::getName)
                .filter(name -> !name.startsWith(ImageLoad.UNNAMED + "@"))
                .sorted()
                .toList();
        return Optional.of(new UserImage(
                digest,
                ImageDocuments.mediaType(image.top()),
                image.top().bytes().length,
                shown.stream().filter(name -> name.indexOf('@') < 0).toList(),
                shown.stream().filter(name -> name.indexOf('@') >= 0).toList(),
                ImageDocuments.parse(image.configurationBytes()),
                layers));
    }

    /** Finds an image by name, id or id prefix. */
    public UserImage find(String text) {
        List<Image> all = parts.records().all();
        String digest = ImageFinder.find(all, text).digest();
        return show(digest, ImageRecords.naming(all, digest), new SnapshotSizes(parts.client()))
                .orElseThrow(() -> incomplete(text));
    }

    /** Finds an image in order to create a container from it, and applies the trust rules. */
    public ImageHandle handle(String text) {
        var all = parts.records().all();
        var found = ImageFinder.find(all, text);
        var names = found.name()
                .map(Stream::of)
                .orElseGet(
                        () -> ImageRecords.naming(all, found.digest()).stream().map(Image::getName));
        trust.require(names.flatMap(name -> ImageReference.find(name).stream())
                .map(name -> name.withDigest(found.digest()))
                .toList());
        var repository =
                ImageService.reference(found.name().orElse(ImageLoad.UNNAMED)).name();
        return images.find(ImageService.reference(repository + "@" + found.digest()))
                .orElseThrow(() -> incomplete(text));
    }

    private static ImageFailure incomplete(String text) {
        return new ImageFailure(Kind.NOT_FOUND, "No such image: " + text + " (it is not complete: pull it again)");
    }

    private StoredImage read(String text) {
        return parts.read(ImageFinder.find(parts.records().all(), text).digest())
                .orElseThrow(() -> incomplete(text));
    }

    /** Adds a name to an image, and replaces any previous target of that name. */
    public void tag(String text, ImageReference name) {
        if (name.digest().isPresent()) {
            throw new ImageFailure(Kind.INVALID_REFERENCE, "refusing to create a tag with a digest reference");
        }
        ImageLoad.name(parts, List.of(name), read(text));
    }

    /** Treats the name like one that was pulled: it does not hide the registry's image. */
    public void preferRegistry(ImageReference name) {
        parts.records().markPushed(name.toString());
    }

    /**
     * Pulls the image that the name currently refers to, and keeps it.
     *
     * @param platform such as linux/amd64; empty: this node's
     */
    public PulledImage pull(ImageReference ref, String platform, String registryAuth, PullProgress progress)
            throws InterruptedException {
        checkPlatform(platform);
        var signature = trust.verify(ref, registryAuth);
        var pulled = images.pullForUser(ref, registryAuth, progress);
        signature.ifPresent(verified -> trust.note(ref, verified));
        return pulled;
    }

    /** Like {@link #pull}, for a shared image that this host's manager stores. */
    public PulledImage pullShared(ImageReference name, String digest, PullProgress progress)
            throws InterruptedException {
        return images.pullSharedForUser(name, digest, progress);
    }

    /** All tags that the registry has in a repository. */
    public List<ImageReference> tagsAtRegistry(ImageReference repository, String registryAuth)
            throws InterruptedException {
        return parts.registries().open(repository, registryAuth, RegistryPurpose.PULL).tags().stream()
                .map(tag -> ImageService.reference(repository.name() + ":" + tag))
                .toList();
    }

    private static ImagePlatform platform(String text) {
        var wanted = Architectures.parse(text);
        String[] words = wanted.getArchitecture().split("/", 2);
        return ImagePlatform.of(wanted.getOs(), words[0], words.length == 2 ? words[1] : "");
    }

    /** Fails unless images for the platform run here. */
    public void checkPlatform(String platform) {
        if (parts.node().rank(platform(platform)).isEmpty()) {
            throw new ImageFailure(
                    Kind.WRONG_PLATFORM,
                    "images for " + platform + " do not run on this node, which is " + parts.node());
        }
    }

    /** All tags that a repository has here, as references. */
    public List<ImageReference> tags(ImageReference repository) {
        return parts.records().all().stream()
                .map(image -> ImageReference.find(image.getName()))
                .flatMap(Optional::stream)
                .filter(ref -> ref.tag().isPresent() && ref.name().equals(repository.name()))
                .toList();
    }

    /** Pushes an image to the registry in its name. */
    public PushedImage push(ImageReference ref, String registryAuth, PullProgress progress)
            throws InterruptedException {
        StoredImage image = read(ref.toString());
        String lease = parts.records().openLease();
        try {
            parts.complete(image, registryAuth, lease, PullProgress.ignored());
            PushedImage pushed = new ImagePush(parts, ref, registryAuth).run(image, progress);
            parts.records().markPushed(ref.toString());
            return pushed;
        } finally {
            parts.records().closeLease(lease);
        }
    }

    /** Fails unless this node keeps these images for the platform. It keeps one platform of each. */
    public void checkPlatform(String platform, List<String> texts) {
        List<Image> all = parts.records().all();
        for (String text : texts) {
            for (ImageFinder.Found found : findAll(all, text)) {
                ImagePlatform kept = read(found.digest()).configuration().platform();
                if (!kept.equals(platform(platform))) {
                    throw new ImageFailure(
                            Kind.NOT_FOUND, "this node has " + text + " for " + kept + ", not for " + platform);
                }
            }
        }
    }

    /** Prepares images for an archive. A repository without a tag stands for all of its tags. */
    public ImageArchive save(List<String> texts) throws InterruptedException {
        return save(texts, "");
    }

    /** Likewise, with credentials for layers that must be downloaded again. */
    public ImageArchive save(List<String> texts, String registryAuth) throws InterruptedException {
        Map<String, List<String>> names = new LinkedHashMap<>();
        List<Image> all = parts.records().all();
        for (String text : texts) {
            for (ImageFinder.Found found : findAll(all, text)) {
                List<String> of = names.computeIfAbsent(found.digest(), _ -> new ArrayList<>());
                found.name()
                        .filter(name -> name.indexOf('@') < 0 && !of.contains(name))
                        .ifPresent(of::add);
            }
        }
        String lease = parts.records().openLease();
        boolean ready = false;
        try {
            Map<StoredImage, List<String>> saved = new LinkedHashMap<>();
            for (var each : names.entrySet()) {
                StoredImage image = parts.read(each.getKey()).orElseThrow(() -> incomplete(each.getKey()));
                parts.complete(image, registryAuth, lease, PullProgress.ignored());
                saved.put(image, each.getValue());
            }
            ImageArchive archive = new ImageArchive(parts, lease, saved);
            ready = true;
            return archive;
        } finally {
            if (!ready) {
                parts.records().closeLease(lease);
            }
        }
    }

    private List<ImageFinder.Found> findAll(List<Image> all, String text) {
        boolean bare = text.indexOf('@') < 0 && text.lastIndexOf(':') <= text.lastIndexOf('/');
        List<ImageFinder.Found> tags = bare
                ? ImageReference.find(text).stream()
                        .flatMap(repository -> tags(repository).stream())
                        .map(ref -> ImageFinder.find(all, ref.toString()))
                        .toList()
                : List.of();
        return tags.isEmpty() ? List.of(ImageFinder.find(all, text)) : tags;
    }

    /**
     * Loads all images of an archive.
     *
     * @return the names that they have now, or their ids if the archive gives them none
     */
    public List<String> load(InputStream archive, PullProgress progress) throws IOException, InterruptedException {
        return load.load(archive, progress);
    }

    /**
     * Creates an image from an archive of files.
     *
     * @param name the image's name; empty: it has only an id
     * @param platform such as linux/amd64; empty: this node's
     * @param changes instructions of a Dockerfile
     * @return its id
     */
    public String importFiles(
            InputStream archive, Optional<ImageReference> name, String platform, String message, List<String> changes)
            throws IOException, InterruptedException {
        checkPlatform(platform);
        return imports.take(archive, name, message, changes);
    }

    public ImageAssembly assembly() {
        return imports.assembly();
    }

    /** Removes a name from an image, and removes the image if it has no name left. */
    public RemovedImages remove(String text, boolean force) {
        return removal.remove(text, force);
    }

    /**
     * Removes all images that no local container or task needs and that {@code which} accepts.
     *
     * @return the removed images and the space that they used
     */
    public Pruned prune(Predicate<UserImage> which) {
        List<UserImage> before = list();
        RemovedImages removed = removal.prune(before, which);
        return new Pruned(removed, removed.deleted().isEmpty() ? 0 : Math.max(0, bytes(before) - bytes(list())));
    }

    /** The id of the image that has this name from tag, load or import. Such a name wins over the registry's. */
    public Optional<String> localId(String name) {
        return ImageReference.find(name)
                .filter(ref -> ref.digest().isEmpty())
                .flatMap(ref -> parts.records().get(ref.toString()))
                .filter(ImageRecords::local)
                .map(image -> image.getTarget().getDigest());
    }

    /**
     * The ids of the images that services need even without a task here, because no registry may have them.
     *
     * @param named the images of all services; empty on a worker, which knows only what its tasks have used
     */
    public Set<String> neededByServices(Optional<? extends Collection<String>> named) {
        List<Image> all = parts.records().all();
        List<Image> local = all.stream().filter(ImageRecords::local).toList();
        Stream<Image> needed = named.isEmpty()
                ? all.stream().filter(ImageRecords::needed)
                : named.get().stream()
                        .flatMap(name -> ImageReference.find(name).stream())
                        .flatMap(ref -> ref.digest().isEmpty()
                                ? ImageFinder.record(all, ref).stream()
                                : ImageRecords.naming(local, ref.reference()).stream());
        return needed.map(image -> image.getTarget().getDigest()).collect(Collectors.toSet());
    }

    /** The result of pruning. */
    public record Pruned(RemovedImages removed, long bytes) {}

    /** The total size of the images' layers, each counted once. */
    private static long bytes(List<UserImage> images) {
        Stream<UserImage.Layer> layers = images.stream().flatMap(image -> image.layers().stream());
        return layers.distinct().mapToLong(UserImage.Layer::bytes).sum();
    }
}
