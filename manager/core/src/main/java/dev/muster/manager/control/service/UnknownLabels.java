package dev.muster.manager.control.service;

import dev.muster.api.CsiLabel;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ShownText;
import dev.muster.manager.storage.VolumePolicies;
import dev.muster.stack.label.Label;
import dev.muster.stack.label.ReleaseLabels;
import dev.muster.stack.label.RouteLabels;
import dev.muster.stack.schema.Suggestions;
import java.util.List;
import java.util.stream.Stream;

/** Finds labels that look like settings and have no effect. They are not refused: any label is valid. Pure. */
public final class UnknownLabels {
    private static final List<String> OF_RELEASES =
            ReleaseLabels.ALL.stream().map(Label::key).toList();
    private static final List<String> OF_SERVICES = Stream.concat(
                    Stream.of(RouteLabels.KEY, CsiLabel.KEY, VolumePolicies.BEFORE, ImagePins.ID_LABEL),
                    OF_RELEASES.stream())
            .toList();

    private UnknownLabels() {}

    public static List<String> warnings(ServiceSpec spec) {
        var unknown = spec.getAnnotations().getLabelsMap().keySet().stream()
                .filter(key -> key.startsWith("muster.") && !RouteLabels.isKey(key) && !OF_SERVICES.contains(key))
                .map(key -> key + " has no effect on a service"
                        + Suggestions.nearest(key, OF_SERVICES)
                                .map(near -> ": did you mean " + near + "?")
                                .orElse(""));
        var misplaced = spec.getTask().getContainer().getLabelsMap().keySet().stream()
                .filter(key -> RouteLabels.isKey(key) || OF_RELEASES.contains(key))
                .map(key -> key + " has no effect on a container: put it under deploy.labels, or give it with --label");
        return Stream.concat(unknown, misplaced)
                .sorted()
                .map(warning ->
                        ShownText.line("service " + spec.getAnnotations().getName() + ": the label " + warning))
                .toList();
    }
}
