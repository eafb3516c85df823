package dev.muster.worker.image.local;

import dev.muster.api.image.ImageReference;
import dev.muster.blob.BlobStore;
import dev.muster.containerd.images.Image;
import dev.muster.host.KernelError;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.ClusterLogins;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.StandbyImages;
import dev.muster.worker.image.archive.Upload;
import dev.muster.worker.image.format.Document;
import dev.muster.worker.image.format.NodePlatform;
import dev.muster.worker.image.format.StoredImage;
import dev.muster.worker.image.pull.BlobLinks;
import dev.muster.worker.image.pull.LayerCache;
import dev.muster.worker.image.pull.PullWatch;
import dev.muster.worker.image.pull.RegistrySource;
import dev.muster.worker.image.pull.SharedSource;
import dev.muster.worker.image.registry.RegistryClient;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.registry.RegistryRepository;
import dev.muster.worker.image.store.ContentStore;
import dev.muster.worker.image.store.ImageCollector;
import dev.muster.worker.image.store.ImageFileSystems;
import dev.muster.worker.image.store.ImageIntake;
import dev.muster.worker.image.store.ImageRecords;
import dev.muster.worker.image.store.KeyedLocks;
import dev.muster.worker.image.store.KnownImages;
import dev.muster.worker.image.store.LayerStack;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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
    private final StandbyImages standby = new StandbyImages();
    private final PullWatch watch;
    private final SharedSource.Parts shared;

    /**
     * @param client closed with this object, like {@code registries}
     * @param workDir a directory in which mount points can be created
     * @param dataDir the daemon's, which has the manager's shared images and the cache of their layers
     * @param containerdBlobs where a private containerd has its blobs
     * @param architecture this node's architecture: amd64, arm64
     */
    public ContainerdImages(
            ContainerdClient client,
            RegistryClient registries,
            Path workDir,
            Path dataDir,
            Optional<Path> containerdBlobs,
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
        var cluster = new ClusterImages();
        var links = new BlobLinks(containerdBlobs);
        var cache = new LayerCache(
                dataDir.resolve("layer-cache"),
                links,
                cluster,
                dataDir.toFile()::getUsableSpace,
                registries.nanos(),
                random);
        this.shared = new SharedSource.Parts(
                store, new BlobStore(dataDir.resolve("shared-images"), 0), links, cache, cluster, registries.nanos());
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
        var parts = new ImageParts(client, registries, store, records, intake, node, known, shared);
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
                            "image " + ref.familiar() + " is not on this node: load it with `muster load`"));
        }
        if (ref.digest().flatMap(shared.cluster()::assigned).isPresent()) {
            return fetch(sharedSource(ref, true), progress);
        }
        if (ref.digest().isPresent()) {
            return logins.ask(ref, registryAuth, auth -> fetch(source(ref, auth, RegistryPurpose.TASK), progress));
        }
        Source source;
        try {
            source = logins.ask(ref, registryAuth, auth -> source(ref, auth, RegistryPurpose.TASK));
        } catch (ImageFailure e) {
            // If the registry is down or no longer has the tag, use the local image.
            return withoutRegistry(ref).orElseThrow(() -> e);
        }
        return fetch(source, progress);
    }

    /** Stores an image, and creates the record for its digest. */
    @FunctionalInterface
    private interface Transfer {
        StoredImage run(String lease, PullProgress progress) throws IOException, InterruptedException;
    }

    /** @param origin where the image comes from, for messages */
    private record Source(ImageReference pinned, String origin, Transfer transfer) {}

    private Source source(ImageReference ref, String auth, RegistryPurpose purpose) throws InterruptedException {
        RegistryRepository registry = registries.open(ref, auth, purpose);
        ImageReference pinned = ref.digest().isPresent() ? ref : ref.withDigest(registry.digest(ref.reference()));
        return new Source(pinned, "the registry", (lease, progress) -> {
            Document top = registry.manifest(pinned.reference());
            boolean whole = purpose != RegistryPurpose.TASK;
            var taken =
                    intake.take(pinned.familiar(), top, new RegistrySource(store, registry), whole, lease, progress);
            records.create(pinned.name() + "@" + top.digest(), taken.target());
            return taken;
        });
    }

    private Source sharedSource(ImageReference pinned, boolean forTask) {
        return new Source(pinned, "the cluster's leader", (lease, progress) -> {
            try (var source = new SharedSource(shared, pinned.reference(), forTask)) {
                var taken = intake.take(pinned.familiar(), source.top(), source, !forTask, lease, progress);
                records.createShared(pinned.name() + "@" + pinned.reference(), taken.target());
                return taken;
            }
        });
    }

    private ImageHandle fetch(Source source, PullProgress progress) throws InterruptedException {
        return watch.run(shortName(source.pinned()), source.origin(), progress, watched -> findOrPull(source, watched));
    }

    public LayerCache cache() {
        return shared.cache();
    }

    @Override
    public ClusterImages shared() {
        return shared.cluster();
    }

    @Override
    public StandbyImages standby() {
        return standby;
    }

    @Override
    public ClusterLogins logins() {
        return logins;
    }

    private static String shortName(ImageReference pinned) {
        return pinned.familiarName() + "@" + pinned.reference();
    }

    private ImageHandle findOrPull(Source source, PullProgress progress) throws InterruptedException {
        ImageReference pinned = source.pinned();
        try (var _ = pulls.lock(pinned.name() + "@" + pinned.reference())) {
            Optional<ImageHandle> present = find(pinned);
            ImageHandle handle = present.isPresent() ? present.get() : pull(source, progress);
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
        return store.image(digest.get(), node)
                .filter(image -> layers.has(image.chainId()))
                .map(image -> known.remember(handle(ref, image)));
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
    private static ImageHandle handle(ImageReference ref, StoredImage image) {
        String digest = image.top().digest();
        return new ImageHandle(
                ref.name() + "@" + digest,
                digest,
                image.chainId(),
                image.configuration().config());
    }

    /** The cache gives way to a pull that needs its space. */
    private StoredImage transfer(Source source, String lease, PullProgress progress)
            throws IOException, InterruptedException {
        try {
            return source.transfer().run(lease, progress);
        } catch (RuntimeFailure e) {
            if (KernelError.DISK_FULL.caused(e) && cache().clear()) {
                return source.transfer().run(lease, progress);
            }
            throw e;
        }
    }

    private ImageHandle pull(Source source, PullProgress progress) throws InterruptedException {
        ImageReference ref = source.pinned();
        String lease = records.openLease();
        try {
            return handle(ref, transfer(source, lease, progress));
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
        return pullAndHold(ref, source(ref, registryAuth, RegistryPurpose.PULL), progress);
    }

    PulledImage pullSharedForUser(ImageReference ref, String digest, PullProgress progress)
            throws InterruptedException {
        return pullAndHold(ref, sharedSource(ref.withDigest(digest), false), progress);
    }

    private PulledImage pullAndHold(ImageReference ref, Source source, PullProgress progress)
            throws InterruptedException {
        ImageReference pinned = source.pinned();
        String name = ImageFinder.name(ref);
        return watch.run(shortName(pinned), source.origin(), progress, watched -> {
            try (var _ = pulls.lock(pinned.name() + "@" + pinned.reference())) {
                Optional<String> before = records.digestOf(name);
                ImageHandle handle = pull(source, watched);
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
        cache().clear();
        registries.close();
        client.close();
    }
}
