package dev.muster.docker.cluster;

import com.google.protobuf.ByteString;
import dev.muster.api.Filter;
import dev.muster.docker.cluster.ClusterEvents.Event;
import dev.muster.docker.cluster.EventFeed.Line;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.Pruning;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code GET /events}: the events of this host, and those of cluster objects in this manager's copy of the state. */
public record EventRoutes(EventFeed feed, InstantSource clock) {

    /** Filters that name objects of one kind, by id or name. */
    private static final Set<String> OBJECTS = Set.of(
            "service", "node", "secret", "config", "network", "container", "image", "plugin", "volume", "daemon");

    private static final Set<String> OTHERS = Set.of("type", "event", "scope", "label");

    /** Later than any time that a client can give. */
    private static final Instant NO_END = Instant.ofEpochSecond(100_000_000_000L);

    /** A stream ends at most this long after the {@code until} time that its client gave. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    public void addTo(Router router) {
        router.add(
                "GET",
                "/events",
                Rule.view(ObjectType.OBJECT),
                new StreamLimit(exchange -> send(new DockerRequest(exchange))));
    }

    private void send(DockerRequest request) throws IOException {
        request.interruptOnDisconnect();
        var filters = request.filters();
        for (Filter filter : filters) {
            if (!OBJECTS.contains(filter.getKey()) && !OTHERS.contains(filter.getKey())) {
                throw new HttpFailure(400, "invalid filter '" + filter.getKey() + "'");
            }
        }
        var since = request.time("since");
        var until = request.time("until").orElse(NO_END);
        if (since.isPresent() && until.isBefore(since.get())) {
            throw new HttpFailure(
                    400,
                    "`since` time (" + request.query("since") + ") cannot be after `until` time ("
                            + request.query("until") + ")");
        }
        try (OutputStream out = request.exchange().stream(200, "application/json")) {
            var listener = feed.listen(since);
            Duration left;
            do {
                left = Duration.between(clock.instant(), until);
                write(out, listener.await(left.compareTo(POLL_INTERVAL) < 0 ? left : POLL_INTERVAL), filters, until);
            } while (left.isPositive());
        } catch (InterruptedException e) {
            // The client has gone, or the server stops.
            Thread.currentThread().interrupt();
        }
    }

    private static void write(OutputStream out, List<Line> lines, List<Filter> filters, Instant until)
            throws IOException {
        ByteString text = ByteString.EMPTY;
        for (Line line : lines) {
            Event event = line.event();
            if (!event.time().isAfter(until) && filters.stream().allMatch(filter -> matches(event, filter))) {
                text = text.concat(line.text());
            }
        }
        if (!text.isEmpty()) {
            // The stream sends it at once. A flush would only wait for that, at the price of a change of threads.
            out.write(text.toByteArray());
        }
    }

    /**
     * The values of one filter are alternatives; a filter without values matches everything. A filter that names
     * objects of one kind excludes all other kinds.
     */
    private static boolean matches(Event event, Filter filter) {
        if (filter.getValuesCount() == 0) {
            return true;
        }
        if (filter.getKey().equals("label")) {
            // All labels must match. As in Docker, events of cluster objects have no labels.
            return event.local()
                    && filter.getValuesList().stream().allMatch(label -> Pruning.has(event.attributes(), label));
        }
        return filter.getValuesList().stream().anyMatch(value -> switch (filter.getKey()) {
            case "type" -> event.type().equals(value);
            case "event" -> event.action().equals(value) || event.action().startsWith(value + ":");
            case "scope" -> value.equals(event.scope());
            case "image" ->
                isImage(
                                event.type().equals("image")
                                        ? event.id()
                                        : event.attributes().get("image"),
                                value)
                        || (event.type().equals("image")
                                && isImage(event.attributes().get("name"), value));
            default ->
                event.type().equals(filter.getKey())
                        && (event.id().startsWith(value)
                                || event.attributes().getOrDefault("name", "").startsWith(value));
        });
    }

    private static boolean isImage(@Nullable String image, String wanted) {
        return image != null
                && (image.equals(wanted) || image.startsWith(wanted + ":") || image.startsWith(wanted + "@"));
    }
}
