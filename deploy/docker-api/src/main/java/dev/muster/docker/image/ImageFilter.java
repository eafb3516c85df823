package dev.muster.docker.image;

import dev.muster.api.Filter;
import dev.muster.api.image.ImageReference;
import dev.muster.docker.request.Pruning;
import dev.muster.docker.volume.VolumeFilter;
import dev.muster.http.HttpFailure;
import dev.muster.worker.image.local.UserImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Selects the images to list or prune by a client's filters. Values of one key are alternatives; labels must all match.
 */
final class ImageFilter {
    private ImageFilter() {}

    /** @param find looks up the image that a filter names */
    static Predicate<UserImage> listed(List<Filter> filters, Function<String, UserImage> find, Instant now) {
        Predicate<UserImage> all = _ -> true;
        List<Filter> ages = new ArrayList<>();
        for (Filter filter : filters) {
            switch (filter.getKey()) {
                case "reference" ->
                    all = all.and(image -> !named(image, filters).tags().isEmpty());
                case "dangling" -> {
                    boolean wanted = VolumeFilter.isTrue(filter);
                    all = all.and(image -> isDangling(image) == wanted);
                }
                case "before" -> {
                    Instant limit = ImageJson.created(find.apply(only(filter)));
                    all = all.and(image -> ImageJson.created(image).isBefore(limit));
                }
                case "since" -> {
                    Instant limit = ImageJson.created(find.apply(only(filter)));
                    all = all.and(image -> ImageJson.created(image).isAfter(limit));
                }
                default -> ages.add(filter);
            }
        }
        Pruning labelsAndAge = Pruning.of(ages, now);
        return all.and(image -> labelsAndAge.matches(image.labels(), ImageJson.created(image)));
    }

    /** Only images without a tag, unless the filters say otherwise. */
    static Predicate<UserImage> pruned(List<Filter> filters, Instant now) {
        Optional<Filter> dangling = filters.stream()
                .filter(each -> each.getKey().equals("dangling"))
                .findFirst();
        boolean tagged = dangling.isPresent() && !VolumeFilter.isTrue(dangling.get());
        Pruning pruning = Pruning.of(
                filters.stream()
                        .filter(each -> !each.getKey().equals("dangling"))
                        .toList(),
                now);
        return image -> (tagged || isDangling(image)) && pruning.matches(image.labels(), ImageJson.created(image));
    }

    private static boolean isDangling(UserImage image) {
        return image.tags().isEmpty();
    }

    private static String only(Filter filter) {
        if (filter.getValuesCount() != 1) {
            throw new HttpFailure(400, "invalid filter '" + filter.getKey() + "': expected one image");
        }
        return filter.getValues(0);
    }

    /**
     * The image with only the names that match the filters, or with all names if there is no name filter. A pattern may
     * include the tag, as in {@code nginx}, {@code *:alpine} or {@code registry.example.com/*}.
     */
    static UserImage named(UserImage image, List<Filter> filters) {
        List<Pattern> patterns = filters.stream()
                .filter(filter -> filter.getKey().equals("reference"))
                .flatMap(filter -> filter.getValuesList().stream())
                .map(ImageFilter::pattern)
                .toList();
        if (patterns.isEmpty()) {
            return image;
        }
        List<ImageReference> tags = image.tags().stream()
                .map(ImageReference::parse)
                .filter(ref -> patterns.stream()
                        .anyMatch(pattern -> pattern.matcher(ref.familiar()).matches()
                                || pattern.matcher(ref.familiarName()).matches()))
                .toList();
        Set<String> repositories = tags.stream().map(ImageReference::name).collect(Collectors.toSet());
        return image.withNames(
                tags.stream().map(ImageReference::toString).toList(),
                image.digests().stream()
                        .filter(name -> repositories.contains(name.substring(0, name.indexOf('@'))))
                        .toList());
    }

    /** A star matches any text without a slash; a question mark matches one character. */
    private static Pattern pattern(String text) {
        StringBuilder expression = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            expression.append(
                    switch (letter) {
                        case '*' -> "[^/]*";
                        case '?' -> "[^/]";
                        default -> Pattern.quote(String.valueOf(letter));
                    });
        }
        return Pattern.compile(expression.toString());
    }
}
