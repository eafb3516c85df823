package dev.muster.cli.system;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.host.SizeText;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** {@code muster system df}: the disk usage of this node's images, containers, volumes and build cache. */
final class DiskUseCommand {

    private static final Listing SUMMARY = Listing.columns("Type", "TotalCount=TOTAL", "Active", "Size", "Reclaimable");
    private static final Listing IMAGES = Listing.columns(
            "Names=IMAGE", "ID=IMAGE ID", "Size", "Shared=SHARED SIZE", "Unique=UNIQUE SIZE", "Containers");
    private static final Listing CONTAINERS =
            Listing.columns("ID=CONTAINER ID", "Image", "Size", "State=STATUS", "Names");
    private static final Listing VOLUMES = Listing.columns("Name=VOLUME NAME", "Links", "Size");

    private DiskUseCommand() {}

    static Command command() {
        return Command.of(
                "df",
                "[OPTIONS]",
                "Show the disk usage of this node",
                () -> new Flags().format().bool("verbose", 'v', "Show each image, container and volume"),
                DiskUseCommand::run);
    }

    private static void run(Invocation invocation) {
        JsonValue use = Json.read(invocation.daemon().json("/system/df"));
        if (!invocation.is("verbose")) {
            SUMMARY.print(invocation.console(), invocation.text("format"), summary(use));
            return;
        }
        print(invocation, "Images space usage:", IMAGES, use.items("Images"), DiskUseCommand::image);
        print(invocation, "Containers space usage:", CONTAINERS, use.items("Containers"), DiskUseCommand::container);
        print(invocation, "Local Volumes space usage:", VOLUMES, use.items("Volumes"), DiskUseCommand::volume);
        if (invocation.text("format").isEmpty()) {
            invocation.print("Build cache usage: " + SizeText.onDisk(cacheBytes(use, _ -> true)));
        }
    }

    private static void print(
            Invocation invocation, String title, Listing listing, List<JsonValue> items, Function<JsonValue, Row> row) {
        if (invocation.text("format").isEmpty()) {
            invocation.print(title + "\n");
        }
        listing.print(invocation, items, row);
        if (invocation.text("format").isEmpty()) {
            invocation.print("");
        }
    }

    private static List<Row> summary(JsonValue use) {
        List<JsonValue> images = use.items("Images");
        Predicate<JsonValue> imageUsed = image -> image.number("Containers") > 0;
        long layers = use.number("LayersSize");
        // Layers that images in use share with other images cannot be reclaimed.
        long needed = Math.min(layers, sum(images, imageUsed, image -> image.number("Size")));
        List<JsonValue> containers = use.items("Containers");
        Predicate<JsonValue> running = container -> container.text("State").equals("running");
        List<JsonValue> volumes = use.items("Volumes");
        Predicate<JsonValue> linked = volume -> volume.at("UsageData").number("RefCount") > 0;
        ToLongFunction<JsonValue> volumeSize =
                volume -> Math.max(0, volume.at("UsageData").number("Size"));
        List<JsonValue> caches = use.items("BuildCache");
        Predicate<JsonValue> building = cache -> cache.is("InUse");
        return List.of(
                row("Images", images, imageUsed, layers, layers - needed),
                row(
                        "Containers",
                        containers,
                        running,
                        sum(containers, _ -> true, container -> container.number("SizeRw")),
                        sum(containers, running.negate(), container -> container.number("SizeRw"))),
                row(
                        "Local Volumes",
                        volumes,
                        linked,
                        sum(volumes, _ -> true, volumeSize),
                        sum(volumes, linked.negate(), volumeSize)),
                row("Build Cache", caches, building, cacheBytes(use, _ -> true), cacheBytes(use, building.negate())));
    }

    private static long cacheBytes(JsonValue use, Predicate<JsonValue> which) {
        return sum(use.items("BuildCache"), which, cache -> cache.number("Size"));
    }

    private static long sum(List<JsonValue> all, Predicate<JsonValue> which, ToLongFunction<JsonValue> size) {
        return all.stream().filter(which).mapToLong(size).sum();
    }

    private static Row row(String type, List<JsonValue> all, Predicate<JsonValue> active, long bytes, long free) {
        String part = bytes == 0 ? "" : " (" + free * 100 / bytes + "%)";
        return Row.of(
                "Type", type,
                "TotalCount", String.valueOf(all.size()),
                "Active", String.valueOf(all.stream().filter(active).count()),
                "Size", SizeText.onDisk(bytes),
                "Reclaimable", SizeText.onDisk(free) + part);
    }

    private static Row image(JsonValue image) {
        List<String> tags = image.texts("RepoTags");
        String id = image.text("Id");
        return Row.of(
                "Names", tags.isEmpty() ? "<none>" : String.join(",", tags),
                "ID", Words.shortId(id.substring(id.indexOf(':') + 1)),
                "Size", SizeText.onDisk(image.number("Size")),
                "Shared", SizeText.onDisk(image.number("SharedSize")),
                "Unique", SizeText.onDisk(image.number("Size") - image.number("SharedSize")),
                "Containers", String.valueOf(image.number("Containers")));
    }

    private static Row container(JsonValue container) {
        return Row.of(
                "ID", Words.shortId(container.text("Id")),
                "Image", container.text("Image"),
                "Size", SizeText.onDisk(container.number("SizeRw")),
                "State", container.text("State"),
                "Names", String.join(",", container.texts("Names")).replace("/", ""));
    }

    private static Row volume(JsonValue volume) {
        JsonValue use = volume.at("UsageData");
        return Row.of(
                "Name", volume.text("Name"),
                "Links", String.valueOf(use.number("RefCount")),
                "Size", use.number("Size") < 0 ? "N/A" : SizeText.onDisk(use.number("Size")));
    }
}
