package dev.muster.worker.image.local;

import dev.muster.api.image.ImageReference;
import dev.muster.containerd.images.Image;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.store.ImageRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Removes names from images, and removes images that have no name left. Thread-safe.
 *
 * @param inUse names, with digest, of the images that containers and tasks of this node need
 */
record ImageRemoval(ImageParts parts, Supplier<Set<String>> inUse) {
    /**
     * Removes a name, and the image with its last name. Given an id, removes the image with all its names.
     *
     * @param force whether an image that is given by id may have names in several repositories
     */
    RemovedImages remove(String text, boolean force) {
        List<Image> all = parts.records().all();
        ImageFinder.Found found = ImageFinder.find(all, text);
        List<Image> names = ImageRecords.naming(all, found.digest());
        // Names with a digest exist only alongside tags, unless a user gave them.
        List<String> others = names.stream()
                .filter(image -> !isDigest(image.getName()) || ImageRecords.held(image))
                .map(Image::getName)
                .filter(name -> !name.equals(found.name().orElse("")))
                .toList();
        if (found.name().isPresent() && !others.isEmpty()) {
            return untag(names, found.name().get());
        }
        if (found.name().isEmpty()
                && !force
                && others.stream().map(ImageRemoval::repository).distinct().count() > 1) {
            throw new ImageFailure(
                    Kind.IN_USE,
                    "conflict: unable to delete " + text
                            + " (must be forced) - image is referenced in multiple repositories");
        }
        if (digestsInUse().contains(found.digest())) {
            throw new ImageFailure(
                    Kind.IN_USE,
                    "conflict: unable to remove " + text + " (cannot be forced) - a container or a task of this node"
                            + " uses the image. Remove the container or the service first");
        }
        RemovedImages removed = remove(names);
        parts.records().collectNow();
        return removed;
    }

    private Set<String> digestsInUse() {
        Set<String> digests = new TreeSet<>();
        inUse.get().forEach(name -> digests.add(name.substring(name.indexOf('@') + 1)));
        return digests;
    }

    private static boolean isDigest(String name) {
        return name.indexOf('@') >= 0;
    }

    private static String repository(String name) {
        return name.substring(0, isDigest(name) ? name.indexOf('@') : name.lastIndexOf(':'));
    }

    /** The name with the digest is removed with the last tag of its repository. */
    private RemovedImages untag(List<Image> names, String name) {
        parts.records().remove(name);
        long left = names.stream()
                .filter(image -> !image.getName().equals(name)
                        && !isDigest(image.getName())
                        && repository(image.getName()).equals(repository(name)))
                .count();
        if (left == 0 && !isDigest(name)) {
            names.stream()
                    .map(Image::getName)
                    .filter(other -> isDigest(other) && repository(other).equals(repository(name)))
                    .forEach(other -> parts.records().remove(other));
        }
        return new RemovedImages(List.of(ImageReference.familiar(name)), List.of());
    }

    private RemovedImages remove(List<Image> names) {
        String digest = names.getFirst().getTarget().getDigest();
        List<String> untagged = new ArrayList<>();
        for (Image name : names) {
            parts.records().remove(name.getName());
            if (!name.getName().startsWith(ImageLoad.UNNAMED + "@")) {
                untagged.add(ImageReference.familiar(name.getName()));
            }
        }
        parts.known().forget(digest);
        return new RemovedImages(untagged, List.of(digest));
    }

    /** Removes all unused images that {@code which} accepts. */
    RemovedImages prune(List<UserImage> images, Predicate<UserImage> which) {
        Set<String> needed = digestsInUse();
        List<Image> all = parts.records().all();
        List<String> untagged = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        for (UserImage image : images) {
            if (needed.contains(image.digest()) || !which.test(image)) {
                continue;
            }
            List<Image> names = ImageRecords.naming(all, image.digest());
            if (!names.isEmpty()) {
                RemovedImages removed = remove(names);
                untagged.addAll(removed.untagged());
                deleted.addAll(removed.deleted());
            }
        }
        if (!deleted.isEmpty()) {
            parts.records().collectNow();
        }
        return new RemovedImages(untagged, deleted);
    }
}
