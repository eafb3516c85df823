package dev.muster.manager.dashboard.form;

import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.LabelPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The form of a volume's labels. They are stored in the mounts of the services that use it. The form shows those of the
 * first service, and gives the edited labels to all. Pure.
 */
public record VolumeForm(List<Use> uses) {
    /**
     * A service that mounts the volume.
     *
     * @param source the volume's name as the service's mount has it, perhaps with placeholders
     */
    public record Use(ServiceSpec spec, String source) {
        public boolean isMounted() {
            return DeclaredSettings.volumes(spec).contains(source);
        }

        /** The labels for which the form has fields. */
        public Map<String, String> labels() {
            var labels = new TreeMap<>(DeclaredSettings.volumeLabels(spec, source));
            labels.keySet()
                    .retainAll(
                            LabelPlace.MOUNT.labels().stream().map(Label::key).toList());
            return labels;
        }
    }

    private Layout.Group group() {
        String source = uses.getFirst().source();
        return new Layout.Group(
                "backups",
                "Backups",
                "No backups",
                List.of(new Layout.Block("", "Volume " + source, "", source, DeclaredSettings.ofVolume("", source))));
    }

    public Input.Section section() {
        return ServiceForm.section(group(), uses.getFirst().spec());
    }

    /** A result for each service. Only the first has the mistakes and the changes in words. */
    public List<ServiceForm.Result> read(Map<String, String> sent) {
        Use first = uses.getFirst();
        var groups = List.of(group());
        var lead = new Edit(first.spec(), false, sent);
        ServiceForm.apply(groups, lead);
        List<ServiceForm.Result> results = new ArrayList<>();
        for (Use use : uses) {
            Edit edit = results.isEmpty() ? lead : new Edit(use.spec(), false, Map.of());
            edit.spec = DeclaredSettings.withLabels(
                    use.spec(),
                    mount -> mount.getType() == Mount.Type.VOLUME
                            && mount.getSource().equals(use.source()),
                    first.labels(),
                    new Use(lead.spec, first.source()).labels());
            Tables.mounts().finish(edit);
            results.add(ServiceForm.result(edit, groups));
        }
        return results;
    }
}
