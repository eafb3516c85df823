package dev.muster.cli.container;

import dev.muster.api.Filter;
import dev.muster.api.RoughDuration;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Bytes;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.stack.grammar.SyntaxFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code ps}: the containers of the daemon's node. */
final class ContainerList {
    private static final int SHORT_COMMAND = 20;
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss Z 'UTC'").withZone(ZoneOffset.UTC);

    private static final String[] COLUMNS = {
        "ID",
        "CONTAINER ID",
        "Image",
        "IMAGE",
        "Command",
        "COMMAND",
        "RunningFor",
        "CREATED",
        "Status",
        "STATUS",
        "Ports",
        "PORTS",
        "Names",
        "NAMES"
    };

    private ContainerList() {}

    static Flags flags() {
        return new Flags()
                .bool("all", 'a', "Also show containers that do not run")
                .filter()
                .format()
                .checked("last", 'n', "int", "-1", "Show this many, the newest first", ContainerList::checkNumber)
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

    static int run(Invocation invocation) {
        int last = invocation.is("latest") ? 1 : Integer.parseInt(invocation.text("last"));
        var format = ClientSettings.format(invocation, "psFormat");
        boolean size = invocation.is("size") || format.contains(".Size");
        var path = ContainerRoutes.LIST
                .with("all", invocation.is("all"))
                .with("limit", last > 0 ? "" + last : "")
                .with("size", size)
                .with("filters", filters(invocation.arguments().list("filter")));
        var containers =
                JsonFields.parse(invocation.daemon().json(path.toString())).items();
        boolean whole = invocation.is("no-trunc");
        if (invocation.is("quiet")) {
            containers.forEach(container -> invocation.print(id(container, whole)));
            return 0;
        }
        var columns = new ArrayList<>(List.of(COLUMNS));
        if (size) {
            columns.addAll(List.of("Size", "SIZE"));
        }
        var now = invocation.console().clock().instant();
        Listing.columns(columns.toArray(String[]::new))
                .also("CreatedAt", "CREATED AT", "Size", "SIZE")
                .print(
                        invocation.console(),
                        format,
                        containers.stream().map(one -> row(one, whole, now)).toList());
        return 0;
    }

    private static String filters(List<String> words) {
        Map<String, List<String>> filters = new TreeMap<>();
        for (Filter filter : Filters.of(words)) {
            filters.computeIfAbsent(filter.getKey(), _ -> new ArrayList<>()).addAll(filter.getValuesList());
        }
        return filters.isEmpty() ? "" : Json.compact(filters);
    }

    private static String id(JsonFields container, boolean whole) {
        var id = container.at("Id").text();
        return whole ? id : Words.shortId(id);
    }

    private static Row row(JsonFields container, boolean whole, Instant now) {
        var made = Instant.ofEpochSecond(container.at("Created").number());
        var command = container.at("Command").text();
        var image = container.at("Image").text();
        Map<String, String> labels = new LinkedHashMap<>();
        container.at("Labels").map().forEach((key, value) -> labels.put(key.toString(), String.valueOf(value)));
        return Row.of(
                        "ID", id(container, whole),
                        "Image", whole ? image : Words.image(image),
                        "Command", "\"" + (whole ? command : shortened(command)) + "\"",
                        "CreatedAt", TIME_FORMAT.format(made),
                        "RunningFor", RoughDuration.words(Duration.between(made, now)) + " ago",
                        "Status", container.at("Status").text(),
                        "State", container.at("State").text(),
                        "Ports", ports(container),
                        "Names", name(container),
                        "Size", size(container),
                        "Labels",
                                labels.entrySet().stream()
                                        .map(label -> label.getKey() + "=" + label.getValue())
                                        .collect(Collectors.joining(",")),
                        "Networks",
                                names(container
                                        .at("NetworkSettings", "Networks")
                                        .map()),
                        "Mounts",
                                container.at("Mounts").items().stream()
                                        .map(ContainerList::mount)
                                        .collect(Collectors.joining(",")))
                .withLabels(labels);
    }

    private static String names(Map<?, ?> networks) {
        return networks.keySet().stream().map(String::valueOf).sorted().collect(Collectors.joining(","));
    }

    private static String mount(JsonFields mount) {
        var name = mount.at("Name").text();
        return name.isEmpty() ? mount.at("Source").text() : name;
    }

    static String name(JsonFields container) {
        return container.at("Names").items().stream()
                .map(name -> name.text().replaceFirst("^/", ""))
                .collect(Collectors.joining(","));
    }

    private static String shortened(String command) {
        return command.length() <= SHORT_COMMAND ? command : command.substring(0, SHORT_COMMAND - 1) + "…";
    }

    private static String ports(JsonFields container) {
        return container.at("Ports").items().stream()
                .map(port -> (port.at("PublicPort").number() > 0
                                ? port.at("IP").text() + ":"
                                        + port.at("PublicPort").number() + "->"
                                : "")
                        + port.at("PrivatePort").number() + "/"
                        + port.at("Type").text())
                .collect(Collectors.joining(", "));
    }

    private static String size(JsonFields container) {
        return Bytes.onDisk(container.at("SizeRw").number()) + " (virtual "
                + Bytes.onDisk(container.at("SizeRootFs").number()) + ")";
    }
}
