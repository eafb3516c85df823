package dev.muster.docker.container;

import dev.muster.api.Filter;
import dev.muster.api.image.ImageReference;
import dev.muster.api.log.KeySelection;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.worker.container.TaskContainer;
import dev.muster.worker.container.TaskContainer.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects containers by Docker's filters. The values of one filter are alternatives, except for labels. Unknown filters
 * are refused.
 */
final class ContainerFilter {
    private static final Set<String> KNOWN = Set.of(
            "ancestor",
            "before",
            "exited",
            "expose",
            "health",
            "id",
            "is-task",
            "isolation",
            "label",
            "name",
            "network",
            "publish",
            "since",
            "status",
            "volume");
    private static final Set<String> STATES =
            Set.of("created", "restarting", "running", "removing", "paused", "exited", "dead");

    /** {@code 80}, {@code 80/tcp}, {@code 8000-8080/udp}. */
    private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/(tcp|udp|sctp))?");

    private final Map<String, List<String>> filters = new TreeMap<>();

    private final Optional<Instant> before;
    private final Optional<Instant> since;

    /** @param all all containers, including those that filters name for comparison */
    ContainerFilter(List<Filter> given, List<TaskContainer> all) {
        given.forEach(filter -> filters.put(filter.getKey(), filter.getValuesList()));
        for (String key : filters.keySet()) {
            if (!KNOWN.contains(key)) {
                throw new HttpFailure(400, "invalid filter '" + key + "'");
            }
        }
        requireWords("status", STATES);
        requireWords("is-task", Set.of("true", "1", "false", "0"));

        this.before = createdAt("before", all);
        this.since = createdAt("since", all);
    }

    private void requireWords(String key, Set<String> words) {
        for (var value : filters.getOrDefault(key, List.of())) {
            if (!words.contains(value)) {
                throw new HttpFailure(400, "invalid filter '" + key + "=" + value + "'");
            }
        }
    }

    private Optional<Instant> createdAt(String key, List<TaskContainer> all) {
        return filters.getOrDefault(key, List.of()).stream()
                .findFirst()
                .map(reference -> all.stream()
                        .filter(container -> container.id().startsWith(reference)
                                || container.name().equals(reference))
                        .findFirst()
                        .orElseThrow(() -> new HttpFailure(404, "No such container: " + reference))
                        .createdAt());
    }

    /** Whether the filters themselves ask for containers that do not run. */
    boolean wantsEnded() {
        return Stream.of("status", "exited", "before", "since").anyMatch(filters::containsKey);
    }

    boolean matches(TaskContainer container) {
        return filters.entrySet().stream().allMatch(filter -> {
            var values = filter.getValue().stream();
            return filter.getKey().equals("label")
                    ? values.allMatch(value -> Pruning.has(container.labels(), value))
                    : filter.getValue().isEmpty()
                            || values.anyMatch(value -> matches(container, filter.getKey(), value));
        });
    }

    private boolean matches(TaskContainer container, String key, String value) {
        return switch (key) {
            case "ancestor" -> isOf(container, value);
            case "before" -> container.createdAt().isBefore(before.orElse(Instant.MAX));
            case "since" -> container.createdAt().isAfter(since.orElse(Instant.MIN));
            case "exited" ->
                container.state() == State.EXITED
                        && Integer.toString(container.exitCode()).equals(value);
            case "expose" -> ports(value, SummaryJson.ports(container).stream(), false);
            case "publish" -> ports(value, SummaryJson.ports(container).stream(), true);
            case "health" -> value.equals(health(container));
            case "id" -> found(value, container.id());
            case "is-task" -> container.standalone().isEmpty() == (value.equals("true") || value.equals("1"));
            case "isolation" -> value.equals("default") || value.isEmpty();
            case "name" -> found(value, container.name()) || found(value, "/" + container.name());
            case "network" ->
                container.attachments().stream()
                        .anyMatch(network -> network.getNetworkId().startsWith(value)
                                || Attachments.name(container, network).equals(value));
            case "status" -> SummaryJson.word(container.state()).equals(value);
            case "volume" ->
                container.mounts().stream()
                        .anyMatch(mount -> MountPoints.volume(mount).equals(value)
                                || mount.getTarget().equals(value));
            default -> throw new IllegalStateException(key);
        };
    }

    private static boolean isOf(TaskContainer container, String image) {
        var digest = container.image().map(found -> found.digest()).orElse("");
        if (digest.startsWith(image) || digest.startsWith("sha256:" + image)) {
            return !image.isEmpty();
        }
        var wanted = ImageReference.find(image);
        var own = ImageReference.find(container.spec().getImage());
        return wanted.isPresent()
                && own.isPresent()
                && wanted.get().name().equals(own.get().name())
                && (!image.contains(":") || wanted.get().tag().equals(own.get().tag()));
    }

    private static boolean ports(String wanted, Stream<SummaryJson.Port> ports, boolean published) {
        var parsed = PORTS.matcher(wanted);
        if (!parsed.matches()) {
            throw new HttpFailure(
                    400, "invalid port '" + wanted + "': expected a number or a range, optionally with /tcp or /udp");
        }
        int first = Integer.parseInt(parsed.group(1));
        int last = parsed.group(2) == null ? first : Integer.parseInt(parsed.group(2));
        var protocol = parsed.group(3) == null ? "tcp" : parsed.group(3);
        return ports.filter(port -> port.protocol().equals(protocol))
                .mapToInt(port -> published ? port.publicPort() : port.privatePort())
                .anyMatch(port -> port > 0 && port >= first && port <= last);
    }

    static String health(TaskContainer container) {
        return container
                .health()
                .map(health -> LetterCase.lower(health.state().phase().name()))
                .orElse("none");
    }

    /** As in Docker, a regular expression. */
    private static boolean found(String expression, String text) {
        try {
            return expression.isEmpty() || new KeySelection(List.of(), expression).includes(text);
        } catch (IllegalArgumentException e) {
            throw new HttpFailure(400, "invalid filter: " + e.getMessage());
        }
    }
}
