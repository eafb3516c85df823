package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.MOUNT;

import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The labels that have an effect on the volume of a service's mount. */
public final class VolumeLabels {
    public static final Label<String> BACKUP = new Label<>(
                    "muster.backup", MOUNT, ValueType.CRON, "Back up on a schedule, in UTC", "@hourly")
            .titled(LabelTopic.BACKUPS, "Backup schedule");

    /** The counts by the names of their periods. */
    public static final Label<Map<String, Integer>> KEEP = new Label<>(
                    "muster.backup.keep",
                    MOUNT,
                    counts("last", "hourly", "daily", "weekly", "monthly", "yearly"),
                    "How many backups to keep: last, hourly, daily, weekly, monthly, yearly",
                    "last=3,daily=7")
            .titled(LabelTopic.BACKUPS, "Backups to keep")
            .withDefault("hourly=24,daily=7,weekly=4,monthly=6");

    public static final Label<String> MODE = new Label<>(
                    "muster.backup.mode",
                    MOUNT,
                    ValueType.choice("clone", "live").suggesting("From a clone", "In place, without a freeze"),
                    "A clone freezes the containers briefly. In place, files may change during the backup",
                    "live")
            .titled(LabelTopic.BACKUPS, "Backup mode")
            .withDefault("clone");

    public static final Label<Duration> STANDBY = new Label<>(
                    "muster.standby",
                    MOUNT,
                    ValueType.duration("10s", "720h").suggesting("1m", "5m", "1h"),
                    "Update a copy on another node at this interval",
                    "1m")
            .titled(LabelTopic.BACKUPS, "Standby copy every");

    /** Stored labels may have any value, and all but "true" mean false. */
    public static final Label<Boolean> MAY_START_EMPTY = new Label<>(
                    "muster.start-empty",
                    MOUNT,
                    ValueType.BOOLEAN.readBy(text -> Optional.of(Boolean.parseBoolean(text))),
                    "For caches: a task may start with an empty volume on any node",
                    "true")
            .titled(LabelTopic.BACKUPS, "May start empty")
            .withDefault("false");

    public static final Label<String> WRITERS = new Label<>(
                    "muster.writers",
                    MOUNT,
                    ValueType.choice("one", "several"),
                    "Whether several tasks may write to the data. On a service, it applies to all mounts",
                    "several")
            .titled(LabelTopic.BACKUPS, "Writers")
            .withDefault("one");

    public static final Label<List<String>> ACCEPT = new Label<>(
                    "muster.accept",
                    MOUNT,
                    ValueType.text("names of volumes or host directories, with commas between them", "[^,]+(,[^,]+)*+")
                            .map(text -> Stream.of(text.split(",", -1))
                                    .map(String::strip)
                                    .toList()),
                    "Like --accept, for pipelines and Docker's client. It can also be set on the service",
                    "old-data")
            .titled(LabelTopic.BACKUPS, "Accept leaving");

    /** These allow what is refused otherwise. Only managers read them. A bind mount has no labels, so a service can have them too. */
    public static final List<Label<?>> ALLOWANCES = List.of(WRITERS, ACCEPT);

    public static final Label<String> BEFORE = new Label<>(
                    "muster.backup.before",
                    LabelPlace.SERVICE,
                    ValueType.of("a shell command", Optional::of),
                    "Run this before each backup of the service's volumes",
                    "sync")
            .titled(LabelTopic.BACKUPS, "Command before a backup");

    /** The keys of the labels that ask for copies. Only managers read them, so they mean nothing to a task. */
    public static final List<String> POLICY = List.of(BACKUP.key(), KEEP.key(), MODE.key(), STANDBY.key());

    private VolumeLabels() {}

    /** Whether the service, or its volume with this source, is labeled for several writers. */
    public static boolean allowsSeveralWriters(ServiceSpec spec, String source) {
        return labels(spec, mount -> mount.getSource().equals(source))
                .anyMatch(labels -> WRITERS.of(labels).orElse("").equals("several"));
    }

    /** Whether the service or one of its volumes accepts the name. */
    public static boolean accepts(ServiceSpec spec, String name) {
        return labels(spec, _ -> true)
                .anyMatch(labels -> ACCEPT.of(labels).orElse(List.of()).contains(name));
    }

    /** Whether the service or one of its volumes has one of the {@link #ALLOWANCES}. */
    public static boolean allowsAny(ServiceSpec spec) {
        return labels(spec, _ -> true)
                .anyMatch(labels -> ALLOWANCES.stream().map(Label::key).anyMatch(labels::containsKey));
    }

    private static Stream<Map<String, String>> labels(ServiceSpec spec, Predicate<Mount> mounts) {
        return Stream.concat(
                Stream.of(spec.getAnnotations().getLabelsMap()),
                spec.getTask().getContainer().getMountsList().stream()
                        .filter(mounts)
                        .map(mount -> mount.getVolume().getLabelsMap()));
    }

    private static ValueType<Map<String, Integer>> counts(String... periods) {
        var all = Stream.of(periods)
                .map(period -> new Option<>(period, "Keep " + period, ValueType.number(1, 99_999), "", ""))
                .toList();
        return ValueType.options(
                options -> {
                    var counts = new TreeMap<String, Integer>();
                    all.forEach(option -> options.find(option).ifPresent(count -> counts.put(option.name(), count)));
                    return counts;
                },
                all.toArray(Option<?>[]::new));
    }
}
