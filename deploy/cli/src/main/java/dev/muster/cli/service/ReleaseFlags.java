package dev.muster.cli.service;

import dev.muster.api.ServiceSpec;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flag;
import dev.muster.cli.flag.Flags;

/** The flags that set a label each: {@code --schedule-options} sets {@code muster.schedule.options}. */
final class ReleaseFlags {
    private ReleaseFlags() {}

    static Flags addTo(Flags flags) {
        return flags.section("Releases (an empty value removes the setting)")
                .text("schedule", "When a job runs, as in a crontab: \"30 2 * * *\"")
                .text("schedule-options", "Options of the schedule: zone=Europe/Berlin,overlap=skip,late=1h,timeout=2h")
                .text("canary", "Try each update on additional tasks first: tasks=1,traffic=5%,promote=10m")
                .text("autoscale", "Set the number of tasks by their load: min=2,max=10,cpu=0.5")
                .text("follow", "Look this often for a new image with the same tag, and update to it: 5m")
                .text("rebalance", "Move tasks onto new nodes: true or false")
                .text("priority", "Pending tasks with a higher number are placed first");
    }

    /** The managers check the values. */
    static void apply(Arguments flags, ServiceSpec.Builder spec) {
        for (Flag flag : addTo(new Flags()).all()) {
            if (!flags.has(flag.name())) {
                continue;
            }
            String label = "muster." + flag.name().replace('-', '.');
            String value = flags.text(flag.name());
            if (value.isEmpty()) {
                spec.getAnnotationsBuilder().removeLabels(label);
            } else {
                spec.getAnnotationsBuilder().putLabels(label, value);
            }
        }
    }
}
