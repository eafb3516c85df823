package dev.muster.worker.image;

import dev.muster.api.ImageReference;
import dev.muster.containerd.images.Image;
import dev.muster.worker.image.ImageDocuments.Configuration;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.RegistryRepository.Document;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Stores images in containerd. This class pulls them itself, because containerd's API does not offer its puller.
 * Documents and layers go into the content store, layers are unpacked to snapshots, and the named image record is
 * written last. Until then, a lease protects everything from the garbage collector. Compressed layers are released once
 * they are unpacked.
 *
 * <p>Thread safe. Layers that are unpacked already are neither downloaded nor unpacked again.
 */
public final class ContainerdImages implements ImageService {

    private final ContainerdClient client;
    private final RegistryClient registries;
    private final ContentStore store;
    private final LayerStack layers;
    private final ImageRecords records;
    private final ImageFileSystems fileSystems;
    private final NodePlatform node;
    private final ImageIntake intake;
    private final String architecture;
    private final KnownImages known = new KnownImages();
    private final KeyedLocks pulls = new KeyedLocks();
    private final ClusterLogins logins = new ClusterLogins();
    private final PullWatch watch;

    /**
     * @param client closed with this object, like {@code registries}
     * @param workDir a directory in which mount points can be created
     * @param architecture this node's architecture: amd64, arm64
     */
    public ContainerdImages(
            ContainerdClient client,
            RegistryClient registries,
            Path workDir,
            String architecture,
            InstantSource clock,
            Random random) {
        this.client = client;
        this.registries = registries;
        this.store = new ContentStore(client);
        this.layers = new LayerStack(client, random);
        this.records = new ImageRecords(client, clock, random);
        this.fileSystems = new ImageFileSystems(client, records, workDir, random);
        this.node = NodePlatform.ofThisMachine(architecture);
        this.intake = new ImageIntake(store, layers, node, registries.settings().downloads());
        this.architecture = architecture;
        this.watch = new PullWatch(registries.nanos(), Duration.ofSeconds(5));
    }

    /** The collector that removes unused images. */
    public ImageCollector collector() {
        return new ImageCollector(records);
    }

    /**
     * The image operations that users request directly.
     *
     * @param uploads directory for incoming archives, on a disk with enough space for them
     * @param inUse names, with digest, of the images that containers and tasks of this node need
     */
    public UserImages forUsers(Path uploads, Supplier<Set<String>> inUse) {
        Upload.clear(uploads);
        var parts = new ImageParts(client, registries, store, records, intake, node, known);
        return new UserImages(
                this,
                parts,
                new ImageLoad(parts, uploads),
                new ImageImport(parts, uploads, architecture),
                new ImageRemoval(parts, inUse));
    }

    @Override
    public ImageHandle ensure(ImageReference ref, String registryAuth, PullProgress progress)
            throws InterruptedException {
        try {
            return ensureOrFail(ref, registryAuth, progress);
        } catch (RuntimeFailure e) {
            throw new ImageFailure(Kind.LOCAL, "image " + ref.familiar() + ": " + e.getMessage(), e);
        }
    }

    private ImageHandle ensureOrFail(ImageReference ref, String registryAuth, PullProgress progress)
            throws InterruptedException {
        if (ref.digest().isPresent()) {
            Optional<ImageHandle> present = find(ref);
            if (present.isPresent()) {
                if (known.toBeTouched(present.get().digest(), records.now())) {
                    records.touch(present.get().name());
                }
                return present.get();
            }
        }
        if (ref.isId()
                || (ref.digest().isEmpty()
                        && record(ref).filter(ImageRecords::local).isPresent())) {
            return withoutRegistry(ref)
                    .orElseThrow(() -> new ImageFailure(
                            Kind.NOT_FOUND,
                            "image " + ref.familiar() + " is not on this node: `muster load` brings it here"));
        }
        if (ref.digest().isPresent()) {
            return logins.ask(ref, registryAuth, auth -> fetch(source(ref, auth), progress));
        }
        Source source;
        try {
            source = logins.ask(ref, registryAuth, auth -> source(ref, auth));
        } catch (ImageFailure e) {
            // If the registry is down or no longer has the tag, use the local image.
            return withoutRegistry(ref).orElseThrow(() -> e);
        }
        return fetch(source, progress);
    }

    private record Source(ImageReference pinned, RegistryRepository registry) {}

    private Source source(ImageReference ref, String auth) throws InterruptedException {
        RegistryRepository registry = registries.open(ref, auth, RegistryPurpose.TASK);
        return new Source(ref.digest().isPresent() ? ref : ref.withDigest(registry.digest(ref.reference())), registry);
    }

    private ImageHandle fetch(Source source, PullProgress progress) throws InterruptedException {
        return watch.run(
                shortName(source.pinned()),
                progress,
                watched -> findOrPull(source.pinned(), source.registry(), watched));
    }

    @Override
    public ClusterLogins logins() {
        return logins;
    }

    private static String shortName(ImageReference pinned) {
        return pinned.familiarName() + "@" + pinned.reference();
    }

    private ImageHandle findOrPull(ImageReference pinned, RegistryRepository registry, PullProgress progress)
            throws InterruptedException {
        try (var _ = pulls.lock(pinned.name() + "@" + pinned.reference())) {
            Optional<ImageHandle> present = find(pinned);
            ImageHandle handle = present.isPresent() ? present.get() : pull(pinned, registry, false, progress);
            records.name(handle.name(), handle.digest());
            pinned.tag().ifPresent(tag -> records.name(pinned.name() + ":" + tag, handle.digest()));
            return handle;
        }
    }

    private Optional<ImageHandle> withoutRegistry(ImageReference ref) {
        record(ref).ifPresent(image -> {
            records.touch(image.getName());
            if (ImageRecords.held(image) || ImageFinder.mayBeId(ref)) {
                records.markNeeded(image);
            }
        });
        return find(ref);
    }

    private Optional<Image> record(ImageReference ref) {
        return ImageFinder.mayBeId(ref) ? ImageFinder.record(records.all(), ref) : records.get(ref.toString());
    }

    @Override
    public Optional<ImageHandle> find(ImageReference ref) {
        Optional<String> digest = ref.digest();
        if (digest.isEmpty()) {
            return record(ref)
                    .flatMap(image -> find(ImageService.reference(image.getName())
                            .withDigest(image.getTarget().getDigest())));
        }
        Optional<ImageHandle> remembered = known.find(ref.name(), digest.get());
        if (remembered.isPresent()) {
            return remembered.filter(this::present);
        }
        Optional<byte[]> document = store.read(digest.get());
        if (document.isEmpty()) {
            return Optional.empty();
        }
        return StoredImage.read(new Document("", digest.get(), document.get()), store.documents(), node)
                .filter(image -> layers.has(image.chainId()))
                .map(image -> known.remember(handle(ref, digest.get(), image.configuration())));
    }

    private boolean present(ImageHandle image) {
        Instant now = records.now();
        if (known.seenLately(image.digest(), now)) {
            return true;
        }
        boolean present = layers.has(image.chainId());
        if (present) {
            known.saw(image.digest(), now);
        }
        return present;
    }

    /** The name omits the tag: the digest identifies the image, and the same content needs only one record. */
    private static ImageHandle handle(ImageReference ref, String digest, Configuration configuration) {
        List<String> diffIds = configuration.diffIds();
        return new ImageHandle(
                ref.name() + "@" + digest, digest, Digests.chainId(diffIds, diffIds.size()), configuration.config());
    }

    private ImageHandle pull(ImageReference ref, RegistryRepository registry, boolean whole, PullProgress progress)
            throws InterruptedException {
        String lease = records.openLease();
        try {
            Document named = registry.manifest(ref.reference());
            var source = new RegistrySource(store, registry);
            StoredImage taken = intake.take(ref.familiar(), named, source, whole, lease, progress);
            ImageHandle handle = handle(ref, named.digest(), taken.configuration());
            records.create(handle.name(), taken.target());
            return handle;
        } catch (IOException e) {
            throw new ImageFailure(Kind.LOCAL, "image " + ref.familiar() + " cannot be stored: " + e.getMessage(), e);
        } catch (ImageFailure e) {
            // Failures from deeper code name only the blob, so add the image's name.
            throw String.valueOf(e.getMessage()).contains(ref.familiarName())
                    ? e
                    : new ImageFailure(e.kind(), "image " + ref.familiar() + ": " + e.getMessage(), e);
        } finally {
            records.closeLease(lease);
        }
    }

    /**
     * Pulls the image that the name currently refers to, with everything needed to save and push it. The image is kept
     * as long as the name refers to it.
     */
    PulledImage pullForUser(ImageReference ref, String registryAuth, PullProgress progress)
            throws InterruptedException {
        RegistryRepository registry = registries.open(ref, registryAuth, RegistryPurpose.PULL);
        ImageReference pinned = ref.digest().isPresent() ? ref : ref.withDigest(registry.digest(ref.reference()));
        String name = ref.digest().isPresent() ? ref.name() + "@" + ref.digest().get() : ref.toString();
        return watch.run(shortName(pinned), progress, watched -> {
            try (var _ = pulls.lock(pinned.name() + "@" + pinned.reference())) {
                Optional<String> before = records.digestOf(name);
                ImageHandle handle = pull(pinned, registry, true, watched);
                records.get(handle.name()).ifPresent(image -> records.hold(name, image.getTarget(), false));
                return new PulledImage(handle.digest(), !before.equals(Optional.of(handle.digest())));
            }
        });
    }

    @Override
    public boolean copyDirectory(ImageHandle image, String path, Path destination) {
        return fileSystems.copyDirectory(image.chainId(), path, destination);
    }

    @Override
    public void close() {
        registries.close();
        client.close();
    }
}
