package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.MOUNT;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
