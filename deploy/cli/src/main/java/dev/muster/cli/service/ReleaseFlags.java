package dev.muster.cli.service;

import dev.muster.api.ServiceSpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import java.util.List;

/** The flags that set a label each: {@code --schedule-options} sets {@code muster.schedule.options}. */
final class ReleaseFlags {
    private ReleaseFlags() {}

    static Flags addTo(Flags flags) {
        flags.section("Route and releases (an empty value removes the setting)");
        withFlags().forEach(label -> flags.text(label.flag(), label.help() + ": " + label.example()));
        return flags;
    }

    private static List<Label<?>> withFlags() {
        return Labels.ALL.stream().filter(label -> !label.flag().isEmpty()).toList();
    }

    /** The managers check the values. */
    static void apply(Arguments flags, ServiceSpec.Builder spec) {
        if (flags.list(RouteLabels.LABEL.flag()).size() > 1) {
            throw new CommandFailure(
                    "--route can be given only once: each further route is a label, muster.route.NAME=HOST");
        }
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
