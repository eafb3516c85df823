package dev.muster.manager.state.query;

import dev.muster.api.Blob;
import dev.muster.api.ListSharedImagesResponse;
import dev.muster.api.SharedImage;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether a shared image has enough copies. Pure.
 *
 * @param isLost whether no manager has it, not even one that is down
 */
public record ImageHealth(ListSharedImagesResponse.Entry entry, int managers, boolean isLost) {
    private static final int MAX_NAMED = 5;
    private static final int SHORT_DIGEST = "sha256:".length() + 12;

    public static List<ImageHealth> all(ClusterState state) {
        var list = SharedImageList.of(state);
        return list.getEntriesList().stream()
                .map(entry -> new ImageHealth(
                        entry,
                        list.getManagers(),
                        entry.getImage().getHoldersList().stream()
                                .noneMatch(id -> state.managers().containsKey(id))))
                .toList();
    }

    public static List<ImageHealth> kept(ClusterState state) {
        return all(state).stream().filter(ImageHealth::isKept).toList();
    }

    /** The images that services run and that lack a majority, the worst first. Reads no service while all have one. */
    public static List<ImageHealth> problems(ClusterState state) {
        if (SharedImages.all(state).stream()
                .allMatch(image ->
                        SharedImageList.copies(state, image) > state.managers().size() / 2)) {
            return List.of();
        }
        return all(state).stream()
                .filter(one -> one.entry.getServicesCount() > 0 && !one.hasMajority())
                .sorted(Comparator.comparingInt(one -> one.entry.getCopies()))
                .toList();
    }

    /** One line about {@link #problems}, to follow the words "shared images". */
    public static Optional<String> warning(List<ImageHealth> problems) {
        return few(problems, one -> one.name() + " " + one.condition())
                .map(text -> "in use have too few copies: " + text + "; "
                        + problems.getFirst().advice());
    }

    /** Empty if there are no images. */
    public static Optional<String> names(List<ImageHealth> images) {
        return few(images, ImageHealth::name);
    }

    private static Optional<String> few(List<ImageHealth> images, Function<ImageHealth, String> text) {
        return images.stream()
                .limit(MAX_NAMED)
                .map(text)
                .reduce((one, next) -> one + ", " + next)
                .map(named ->
                        images.size() > MAX_NAMED ? named + " and " + (images.size() - MAX_NAMED) + " more" : named);
    }

    /** What the images take on a manager's disk together. */
    public static long bytes(List<SharedImage> images) {
        return images.stream()
                .flatMap(image -> image.getBlobsList().stream())
                .collect(Collectors.toMap(Blob::getDigest, Blob::getSize, Math::max))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    public SharedImage image() {
        return entry.getImage();
    }

    /** Whether it has a name, or a service runs it. */
    public boolean isCurrent() {
        return entry.getNamesCount() > 0 || entry.getServicesCount() > 0;
    }

    /** Whether it is current, or a service can roll back to it. */
    public boolean isKept() {
        return isCurrent() || entry.getKeptForCount() > 0;
    }

    public boolean hasMajority() {
        return entry.getCopies() > managers / 2;
    }

    public boolean isUnavailable() {
        return entry.getCopies() == 0;
    }

    /** Its first name, or else its short digest with a service. */
    public String name() {
        if (entry.getNamesCount() > 0) {
            return ImageReference.familiar(entry.getNames(0).getId());
        }
        return image().getId().substring(0, SHORT_DIGEST)
                + Stream.concat(entry.getServicesList().stream(), entry.getKeptForList().stream())
                        .findFirst()
                        .map(service -> " of " + service)
                        .orElse("");
    }

    /** Follows the name of an image that lacks a majority. */
    public String condition() {
        if (isLost) {
            return "is lost";
        }
        return isUnavailable()
                ? "is only on managers that are down"
                : "is on only " + entry.getCopies() + " of " + managers + " managers";
    }

    /** What to do for an image that lacks a majority. */
    public String advice() {
        if (isLost) {
            return "share and deploy the image again, or promote a former manager that still has it";
        }
        return isUnavailable()
                ? "start those managers, or share and deploy the image again"
                : "the other managers fetch a copy when they are up and have enough disk space";
    }
}
