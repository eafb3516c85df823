package dev.muster.dockerfile;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a version of buildah cannot do.
 *
 * @param minor as in 1.MINOR
 */
public record BuildahVersion(int minor) {
    private static final Pattern VERSION = Pattern.compile("buildah version 1\\.(\\d{1,4})");
    private static final int KEEPS_VOLUMES = 37;

    private static final List<Feature> FEATURES = List.of(
            new Feature("a here-document", "(?i)^(?:RUN|COPY|ADD)(?=\\s).*\\s<<-?[\"']?[A-Z_]", 33),
            new Feature("RUN --network", "(?i)^RUN(?:\\s++--\\S++){0,100}?\\s++--network=", 30),
            new Feature("--start-interval", "(?i)^HEALTHCHECK\\s.*--start-interval=", 30),
            new Feature("a pattern in a variable", "(?i)^(?!#|RUN|CMD|ENTRYPOINT|HEALTHCHECK).*\\$\\{\\w++[%#/]", 30),
            new Feature("COPY --parents", "(?i)^COPY(?:\\s++--\\S++){0,100}?\\s++--parents", 40));

    /** @param lackedBefore no earlier version has it */
    private record Feature(String name, Pattern use, int lackedBefore) {
        Feature(String name, String use, int lackedBefore) {
            this(name, Pattern.compile(use), lackedBefore);
        }
    }

    /** From the output of {@code --version}. Any other program counts as the newest buildah. */
    public static BuildahVersion parse(String output) {
        var found = VERSION.matcher(output);
        return new BuildahVersion(found.find() ? Integer.parseInt(found.group(1)) : Integer.MAX_VALUE);
    }

    boolean discardsChangesInVolumes() {
        return minor < KEEPS_VOLUMES;
    }

    /** The first line of a file for which this version is too old. */
    public Optional<String> lack(Dockerfile file) {
        return file.lines(Map.of()).stream()
                .filter(line -> line.number() > 0)
                .flatMap(line -> FEATURES.stream()
                        .filter(feature -> minor < feature.lackedBefore()
                                && feature.use().matcher(line.text()).find())
                        .map(feature -> "line " + line.number() + ": " + this + " is too old for " + feature.name()))
                .findFirst();
    }

    @Override
    public String toString() {
        return "buildah 1." + minor;
    }
}
