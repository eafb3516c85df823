package dev.muster.cli.container;

import dev.muster.api.Filter;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.JsonValue;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.host.DurationText;
import dev.muster.host.SizeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code ps}: the containers of the daemon's node. */
final class ContainerList {
    private static final int SHORT_COMMAND = 20;
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss Z 'UTC'").withZone(ZoneOffset.UTC);

    private static final Listing LISTING = Listing.columns("ID=CONTAINER ID", "Image")
            .with("Command", "RunningFor=CREATED", "Status", "Ports", "Names");

    private ContainerList() {}

    static Flags flags() {
        return new Flags()
                .bool("all", 'a', "Also show stopped containers")
                .filter()
                .format()
                .checked("last", 'n', "int", "-1", "Show only the newest N containers", ContainerList::checkNumber)
                .bool("latest", 'l', "Show only the newest container")
                .bool("no-trunc", "Do not truncate the output")
                .quiet("Show only IDs")
                .bool("size", 's', "Show sizes");
    }

    static void checkNumber(String text) {
        if (!text.matches("-?[0-9]{1,9}")) {
            throw new SyntaxFailure("\"" + text + "\" is not a number");
        }
    }

    static void run(Invocation invocation) {
        int last = invocation.is("latest") ? 1 : Integer.parseInt(invocation.text("last"));
        var format = ClientSettings.format(invocation, "psFormat");
        boolean size = invocation.is("size") || format.contains(".Size");
        var path = ContainerRoutes.LIST
                .with("all", invocation.is("all"))
                .with("limit", last > 0 ? "" + last : "")
                .with("size", size)
                .with("filters", filters(invocation.list("filter")));
        var containers = invocation.get(path).items();
        boolean whole = invocation.is("no-trunc");
        if (invocation.is("quiet")) {
            containers.forEach(container -> invocation.print(id(container, whole)));
            return;
        }
        var now = invocation.now();
        List<Row> rows = containers.stream().map(one -> row(one, whole, now)).toList();
        (size ? LISTING.with("Size") : LISTING)
                .also("CreatedAt=CREATED AT", "Size")
                .print(invocation.console(), format, rows);
    }

    private static String filters(List<String> words) {
        Map<String, List<String>> filters = new TreeMap<>();
        for (Filter filter : Filters.of(words)) {
            filters.computeIfAbsent(filter.getKey(), _ -> new ArrayList<>()).addAll(filter.getValuesList());
        }
        return filters.isEmpty() ? "" : Json.compact(filters);
    }

    private static String id(JsonValue container, boolean whole) {
        var id = container.text("Id");
        return whole ? id : Words.shortId(id);
    }

    private static Row row(JsonValue container, boolean whole, Instant now) {
        var made = Instant.ofEpochSecond(container.number("Created"));
        var command = container.text("Command");
        var image = container.text("Image");
        Map<String, String> labels = container.textMap("Labels");
        return Row.of(
                        "ID", id(container, whole),
                        "Image", whole ? image : Words.image(image),
                        "Command", "\"" + (whole ? command : shortened(command)) + "\"",
                        "CreatedAt", TIME_FORMAT.format(made),
                        "RunningFor", DurationText.rough(Duration.between(made, now)) + " ago",
                        "Status", container.text("Status"),
                        "State", container.text("State"),
                        "Ports", ports(container),
                        "Names", name(container),
                        "Size", size(container),
                        "Labels",
                                labels.entrySet().stream()
                                        .map(label -> label.getKey() + "=" + label.getValue())
                                        .collect(Collectors.joining(",")),
                        "Networks", names(container.map("NetworkSettings", "Networks")),
                        "Mounts",
                                container.items("Mounts").stream()
                                        .map(ContainerList::mount)
                                        .collect(Collectors.joining(",")))
                .withLabels(labels);
    }

    private static String names(Map<?, ?> networks) {
        return networks.keySet().stream().map(String::valueOf).sorted().collect(Collectors.joining(","));
    }

    private static String mount(JsonValue mount) {
        var name = mount.text("Name");
        return name.isEmpty() ? mount.text("Source") : name;
    }

    static String name(JsonValue container) {
        return container.items("Names").stream()
                .map(name -> name.text().replaceFirst("^/", ""))
                .collect(Collectors.joining(","));
    }

    private static String shortened(String command) {
        return command.length() <= SHORT_COMMAND ? command : command.substring(0, SHORT_COMMAND - 1) + "…";
    }

    private static String ports(JsonValue container) {
        return container.items("Ports").stream()
                .map(port -> (port.number("PublicPort") > 0
                                ? PortAddresses.prefix(port.text("IP")) + port.number("PublicPort") + "->"
                                : "")
                        + port.number("PrivatePort") + "/"
                        + port.text("Type"))
                .collect(Collectors.joining(", "));
    }

    private static String size(JsonValue container) {
        return SizeText.onDisk(container.number("SizeRw")) + " (virtual "
                + SizeText.onDisk(container.number("SizeRootFs")) + ")";
    }
}
