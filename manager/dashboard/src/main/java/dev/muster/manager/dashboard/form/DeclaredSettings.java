package dev.muster.manager.dashboard.form;

import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.MountRules;
import dev.muster.api.label.Label;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.label.LabelTopic;
import dev.muster.api.label.Labels;
import dev.muster.api.text.SyntaxFailure;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The settings that are {@code muster.} labels of a service or of its volumes. */
final class DeclaredSettings {
    private DeclaredSettings() {}

    /** The labels on a topic that the service has, or that suit a service of its kind. */
    static List<Label<?>> labels(LabelTopic topic, List<ServiceSpec> kinds) {
        return Labels.ofServices()
                .filter(label -> label.caption().topic() == topic)
                .filter(label -> kinds.stream().anyMatch(kind -> label.isIn(kind) || suits(label, kind)))
                .toList();
    }

    /** Labels may need each other, or exclude each other. */
    private static boolean suits(Label<?> label, ServiceSpec kind) {
        return Stream.of(example(kind, LabelPlace.SERVICE.labels()), example(kind, List.of(label)))
                .anyMatch(
                        example -> label.isIn(example) && label.problem(example).isEmpty());
    }

    /** Has what the form cannot change, and the examples of those of the labels that suit it. */
    private static ServiceSpec example(ServiceSpec kind, List<Label<?>> labels) {
        var spec = kind.toBuilder().clearAnnotations().clearTask().clearEndpoint();
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setImage("image:tag")
                .setPrivileged(kind.getTask().getContainer().getPrivileged());
        labels.forEach(label -> spec.getAnnotationsBuilder().putLabels(label.key(), label.example()));
        var all = spec.build();
        Labels.ofServices()
                .filter(label -> label.problem(all).isPresent())
                .forEach(label -> spec.getAnnotationsBuilder().removeLabels(label.key()));
        return spec.build();
    }

    static List<Part> of(List<Label<?>> labels, ServiceSpec stored) {
        return labels.stream()
                .flatMap(label ->
                        LabelFields.inForm(label, stored.getAnnotations().getLabelsMap()).stream())
                .<Part>map(field -> Setting.ofLabel(
                        field.in("", spec -> spec.getAnnotations().getLabelsMap(), (before, all) -> {
                            var spec = before.toBuilder();
                            spec.getAnnotationsBuilder().clearLabels().putAllLabels(all);
                            return spec.build();
                        })))
                .toList();
    }

    /** The names of the volumes that can have backups, or have a label that asks for them. */
    static List<String> volumes(ServiceSpec spec) {
        return mounts(spec)
                .filter(DeclaredSettings::hasFields)
                .map(Mount::getSource)
                .distinct()
                .toList();
    }

    private static boolean hasFields(Mount mount) {
        var driver = mount.getVolume().getDriver();
        return mount.getType() == Mount.Type.VOLUME
                && !mount.getSource().isEmpty()
                && (MountRules.isOnNodeDisk(driver.getName(), driver.getOptionsMap())
                        || LabelPlace.MOUNT.labels().stream()
                                .anyMatch(label -> mount.getVolume().containsLabels(label.key())));
    }

    private static Stream<Mount> mounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream();
    }

    /**
     * The labels of a volume. They are stored in each mount of it.
     *
     * @param source empty for all named volumes
     */
    static List<Part> ofVolume(String prefix, String source) {
        Predicate<Mount> meant = mount ->
                hasFields(mount) && (source.isEmpty() || mount.getSource().equals(source));
        return LabelPlace.MOUNT.labels().stream()
                .flatMap(label -> LabelFields.inForm(label, Map.of()).stream())
                .<Part>map(field -> Setting.ofLabel(field.<ServiceSpec>in(
                        prefix,
                        spec -> labels(spec, meant),
                        (spec, all) -> withLabels(spec, meant, labels(spec, meant), all))))
                .toList();
    }

    private static Map<String, String> labels(ServiceSpec spec, Predicate<Mount> meant) {
        Map<String, String> labels = new TreeMap<>();
        mounts(spec)
                .filter(meant)
                .forEach(mount -> mount.getVolume().getLabelsMap().forEach(labels::putIfAbsent));
        return labels;
    }

    static Map<String, String> volumeLabels(ServiceSpec spec, String source) {
        return labels(spec, mount -> hasFields(mount) && mount.getSource().equals(source));
    }

    /** Gives the mounts the declared labels in which {@code after} differs from {@code before}. */
    static ServiceSpec withLabels(
            ServiceSpec spec, Predicate<Mount> meant, Map<String, String> before, Map<String, String> after) {
        if (mounts(spec).noneMatch(meant)) {
            throw new SyntaxFailure("this needs a named volume among the mounts");
        }
        var changed = spec.toBuilder();
        for (var mount : changed.getTaskBuilder().getContainerBuilder().getMountsBuilderList()) {
            if (!meant.test(mount.build())) {
                continue;
            }
            var volume = mount.getVolume().toBuilder();
            for (Label<?> label : LabelPlace.MOUNT.labels()) {
                String key = label.key();
                if (!Objects.equals(before.get(key), after.get(key))) {
                    volume.removeLabels(key);
                    Optional.ofNullable(after.get(key)).ifPresent(value -> volume.putLabels(key, value));
                }
            }
            if (!volume.build().equals(mount.getVolume())) {
                mount.setVolume(volume);
            }
        }
        return changed.build();
    }
}
