package dev.muster.worker.image.store;

import com.google.protobuf.FieldMask;
import dev.muster.containerd.images.CreateImageRequest;
import dev.muster.containerd.images.DeleteImageRequest;
import dev.muster.containerd.images.GetImageRequest;
import dev.muster.containerd.images.Image;
import dev.muster.containerd.images.ListImagesRequest;
import dev.muster.containerd.images.UpdateImageRequest;
import dev.muster.containerd.leases.CreateRequest;
import dev.muster.containerd.leases.DeleteRequest;
import dev.muster.containerd.types.Descriptor;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * containerd's image records, which protect their images from garbage collection, and the leases that protect an image
 * during a pull.
 */
public final class ImageRecords {

    /** The label for the time when the image was last requested. The collector uses it. */
    static final String LAST_USED = "dev.muster.last-used";

    /** The label on names that users gave. The collector and the pulls of services do not change these names. */
    static final String HELD = "dev.muster.held";

    /** The label on names from tag, load and import, until they are pushed or pulled. They win over the registry's. */
    private static final String LOCAL = "dev.muster.local";

    /** The label on names by which a task has found an image that no registry gave it. */
    private static final String NEEDED = "dev.muster.needed";

    /** The label on images that came from the cluster, and that no registry is asked for. */
    private static final String SHARED = "dev.muster.shared";

    /** The label on names with a digest: the id of the key whose signature this node has verified. */
    private static final String SIGNER = "dev.muster.signer";

    /** A pull that takes longer, or whose process was killed, loses its protection. */
    private static final Duration LEASE = Duration.ofHours(24);

    private final ContainerdClient client;
    private final InstantSource clock;
    private final Random random;

    public ImageRecords(ContainerdClient client, InstantSource clock, Random random) {
        this.client = client;
        this.clock = clock;
        this.random = random;
    }

    public Instant now() {
        return clock.instant();
    }

    public String openLease() {
        String id = "muster-pull-" + HexFormat.of().toHexDigits(random.nextLong());
        var request = CreateRequest.newBuilder()
                .setId(id)
                .putLabels("containerd.io/gc.expire", now().plus(LEASE).toString());
        client.call("open a lease", () -> client.leases().create(request.build()));
        return id;
    }

    /**
     * Also works on an interrupted thread. Otherwise the call would be cancelled and the lease would stay for a day.
     */
    public void closeLease(String id) {
        boolean interrupted = Thread.interrupted();
        try {
            var request = DeleteRequest.newBuilder().setId(id);
            client.callUnlessGone("close a lease", () -> client.leases().delete(request.build()));
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public Optional<String> digestOf(String name) {
        return get(name).map(each -> each.getTarget().getDigest());
    }

    public Optional<Image> get(String name) {
        var request = GetImageRequest.newBuilder().setName(name).build();
        return client.find(
                "find image " + name, () -> client.images().get(request).getImage());
    }

    /**
     * Points a name at the image with this digest. Keeps the target if the name already points there, or if a user has
     * pointed it at another image.
     */
    public void name(String name, String digest) {
        Optional<Image> known = get(name);
        if (known.filter(each -> each.getTarget().getDigest().equals(digest)).isPresent()) {
            touch(name);
            return;
        }
        if (known.filter(ImageRecords::held).isPresent()) {
            return;
        }
        String canonical = name.indexOf('@') >= 0 ? name : name.substring(0, name.lastIndexOf(':')) + "@" + digest;
        Optional<Image> target = get(canonical);
        if (target.isPresent()) {
            put(name, target.get().getTarget(), Map.of());
        }
    }

    public void create(String name, Descriptor target) {
        put(name, target, Map.of());
    }

    /**
     * Points a name at an image at a user's request, and replaces any previous target.
     *
     * @param local false if the registry has the image under this name
     */
    public void hold(String name, Descriptor target, boolean local) {
        put(name, target, Map.of(HELD, "true", LOCAL, Boolean.toString(local)));
    }

    public static boolean local(Image image) {
        return image.getLabelsOrDefault(LOCAL, "").equals("true");
    }

    public void markNeeded(Image image) {
        if (!needed(image)) {
            label(image.getName(), NEEDED, "true");
        }
    }

    public static boolean needed(Image image) {
        return image.containsLabels(NEEDED);
    }

    public void createShared(String name, Descriptor target) {
        put(name, target, Map.of(SHARED, "true"));
    }

    public static boolean shared(Image image) {
        return image.containsLabels(SHARED);
    }

    public void markSigned(String name, String keyId) {
        label(name, SIGNER, keyId);
    }

    public static String signer(Image image) {
        return image.getLabelsOrDefault(SIGNER, "");
    }

    public void markPushed(String name) {
        label(name, LOCAL, "false");
    }

    public static boolean held(Image image) {
        return image.containsLabels(HELD);
    }

    private void put(String name, Descriptor target, Map<String, String> more) {
        var labels = FieldMask.newBuilder().addPaths("target").addPaths("labels." + LAST_USED);
        Image.Builder named = Image.newBuilder().setName(name).setTarget(target).putLabels(LAST_USED, now().toString());
        more.keySet().forEach(label -> labels.addPaths("labels." + label));
        Image image = named.putAllLabels(more).build();
        try {
            var request = CreateImageRequest.newBuilder().setImage(image);
            client.call("name image " + name, () -> client.images().create(request.build()));
        } catch (RuntimeFailure e) {
            if (e.kind() != RuntimeFailure.Kind.ALREADY_EXISTS) {
                throw e;
            }
            var request = UpdateImageRequest.newBuilder().setImage(image).setUpdateMask(labels);
            client.call("name image " + name, () -> client.images().update(request.build()));
        }
    }

    /** Records that the image was requested now. */
    public void touch(String name) {
        label(name, LAST_USED, now().toString());
    }

    private void label(String name, String label, String value) {
        Image image = Image.newBuilder()
                .setName(name)
                // containerd 1.7 and newer crash without a target, though the mask leaves it as it is.
                .setTarget(Descriptor.getDefaultInstance())
                .putLabels(label, value)
                .build();
        var request = UpdateImageRequest.newBuilder()
                .setImage(image)
                .setUpdateMask(FieldMask.newBuilder().addPaths("labels." + label));
        client.callUnlessGone("label image " + name, () -> client.images().update(request.build()));
    }

    public List<Image> all() {
        return client.call(
                "list images",
                () -> client.images()
                        .list(ListImagesRequest.getDefaultInstance())
                        .getImagesList());
    }

    /** Those of the records that name the image with this digest. */
    public static List<Image> naming(List<Image> records, String digest) {
        return records.stream()
                .filter(image -> image.getTarget().getDigest().equals(digest))
                .toList();
    }

    /** Runs garbage collection and waits for it. In containerd, this is done by ending a lease with "sync". */
    public void collectNow() {
        var request = DeleteRequest.newBuilder().setId(openLease()).setSync(true);
        client.callUnlessGone("collect garbage", () -> client.leases().delete(request.build()));
    }

    /** Removes a record. The image's data stays on disk until the next garbage collection. */
    public void remove(String name) {
        var request = DeleteImageRequest.newBuilder().setName(name);
        client.callUnlessGone("remove image " + name, () -> client.images().delete(request.build()));
    }
}
