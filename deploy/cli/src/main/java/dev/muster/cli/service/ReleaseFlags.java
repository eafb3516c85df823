package dev.muster.cli.service;

import dev.muster.api.ServiceSpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.Labels;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import java.util.List;

/** The flags that set a label each: {@code --schedule-options} sets {@code muster.schedule.options}. */
final class ReleaseFlags {
    private ReleaseFlags() {}

    static Flags addTo(Flags flags) {
        flags.section("Releases (an empty value removes the setting)");
        withFlags().forEach(label -> flags.text(label.flag(), label.help() + ": " + label.example()));
        return flags;
    }

    private static List<Label<?>> withFlags() {
        return Labels.ALL.stream().filter(label -> !label.flag().isEmpty()).toList();
    }

    /** The managers check the values. */
    static void apply(Arguments flags, ServiceSpec.Builder spec) {
        for (var label : withFlags()) {
            if (!flags.has(label.flag())) {
                continue;
            }
            String value = flags.text(label.flag());
            if (value.isEmpty()) {
                spec.getAnnotationsBuilder().removeLabels(label.key());
            } else {
                spec.getAnnotationsBuilder().putLabels(label.key(), value);
            }
        }
    }
}
