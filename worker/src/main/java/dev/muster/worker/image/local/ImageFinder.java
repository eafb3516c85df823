package dev.muster.worker.image.local;

import dev.muster.api.image.ImageReference;
import dev.muster.containerd.images.Image;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds a named image by name, id or id prefix. Pure. */
final class ImageFinder {

    private static final String ALGORITHM = "sha256:";
    private static final Pattern ID = Pattern.compile("(?:sha256:)?([0-9a-f]{4,64})");
    private static final int WHOLE_ID = 64;

    private ImageFinder() {}

    /**
     * An image that was found.
     *
     * @param name the record's name if the user gave a name; empty if the user gave an id
     */
    record Found(String digest, Optional<String> name) {}

    /** Fails if there is no such image, or if several ids have that prefix. */
    static Found find(List<Image> images, String text) {
        var id = ID.matcher(text);
        boolean whole = id.matches() && id.group(1).length() == WHOLE_ID;
        if (!whole && !text.startsWith(ALGORITHM)) {
            Optional<Found> named = named(images, text);
            if (named.isPresent()) {
                return named.get();
            }
        }
        if (id.matches()) {
            Set<String> digests = images.stream()
                    .map(image -> image.getTarget().getDigest())
                    .filter(digest -> digest.startsWith(ALGORITHM + id.group(1)))
                    .collect(Collectors.toSet());
            if (digests.size() == 1) {
                return new Found(digests.iterator().next(), Optional.empty());
            }
            if (digests.size() > 1) {
                throw new ImageFailure(
                        Kind.INVALID_REFERENCE,
                        "image " + text + " is ambiguous: the ids of " + digests.size() + " images have this prefix");
            }
        }
        throw new ImageFailure(Kind.NOT_FOUND, "No such image: " + ImageReference.familiar(text));
    }

    /**
     * The record that a service's image stands for on this node: by name, or else by an id that only one image has. For
     * an id, it is a name with the digest, which never moves to another image.
     */
    static Optional<Image> record(List<Image> images, ImageReference ref) {
        var id = id(ref);
        List<Image> found = images.stream()
                .filter(image -> image.getName().equals(name(ref)))
                .toList();
        if (found.isEmpty() && id.matches()) {
            found = images.stream()
                    .filter(image -> image.getName().contains("@" + ALGORITHM + id.group(1)))
                    .toList();
        }
        long digests = found.stream()
                .map(image -> image.getTarget().getDigest())
                .distinct()
                .count();
        return digests == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Whether the reference can be an id, with or without "sha256:". */
    static boolean mayBeId(ImageReference ref) {
        return id(ref).matches();
    }

    private static Matcher id(ImageReference ref) {
        return ID.matcher(ref.familiar().replaceFirst(":latest$", ""));
    }

    private static Optional<Found> named(List<Image> images, String text) {
        return ImageReference.find(text)
                .flatMap(ref -> images.stream()
                        .filter(image -> image.getName().equals(name(ref)))
                        .findFirst()
                        .map(image -> new Found(image.getTarget().getDigest(), Optional.of(image.getName()))));
    }

    /** The record name for a reference. A digest takes precedence over a tag. */
    static String name(ImageReference ref) {
        return ref.digest().map(digest -> ref.name() + "@" + digest).orElseGet(ref::toString);
    }
}
