package dev.muster.api.label;

import dev.muster.api.Annotations;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where labels can be given, and which of Muster's own have an effect there. Any other that begins with {@code muster.} is
 * reported, but not refused: any label is valid. Pure.
 */
public enum LabelPlace {
    SERVICE("a service", "put it under deploy.labels, or set it with --label of a service"),
    MOUNT("a volume", "set it on a volume of a stack file, or with volume-label in --mount of a service"),
    NODE("a node", "set it on a node"),
    CONTAINER("a container", ""),
    /** Of {@code volume create}, of a stand-alone container, or one that no service mounts. */
    VOLUME("a volume outside the mount of a service", ""),
    EXTERNAL_VOLUME("an external volume", ""),
    CLUSTER_VOLUME("a cluster volume", ""),
    NETWORK("a network", ""),
    SECRET("a secret", ""),
    CONFIG("a config", "");

    private final String words;
    private final String advice;

    LabelPlace(String words, String advice) {
        this.words = words;
        this.advice = advice;
    }

    /** As in "a service". */
    public String words() {
        return words;
    }

    /** The labels that have an effect here. */
    public List<Label<?>> labels() {
        return Labels.ALL.stream().filter(label -> label.place() == this).toList();
    }

    /** The first invalid value among the labels that have an effect here. */
    public Optional<String> problem(Map<String, String> given) {
        return labels().stream().flatMap(label -> label.problem(given).stream()).findFirst();
    }

    private boolean has(String key) {
        return labels().stream().anyMatch(label -> label.key().equals(key))
                || (this == SERVICE
                        && (RouteLabels.isKey(key)
                                || VolumeLabels.ALLOWANCES.stream()
                                        .map(Label::key)
                                        .anyMatch(key::equals)));
    }

    /** The owner is named as in "service web". */
    public List<String> warnings(String owner, Collection<String> labels) {
        return labels.stream()
                .filter(key -> LetterCase.lower(key).startsWith(Labels.PREFIX) && !has(key))
                .sorted()
                .map(key -> ShownText.line(owner + ": the label " + key + " has no effect on " + words + hint(key)))
                .toList();
    }

    private String hint(String key) {
        var all = Stream.concat(Stream.of(this), Stream.of(values()))
                .flatMap(place -> place.labels().stream())
                .map(Label::key)
                .toList();
        return Stream.of(values())
                .filter(place -> place.has(key))
                .findFirst()
                .map(place -> ": " + place.advice)
                .or(() -> Spelling.nearest(key, all).map(near -> ": did you mean " + near + "?"))
                .orElse("");
    }

    /** Those of a service, its containers and its mounts. */
    public static List<String> warnings(ServiceSpec spec) {
        var owner = "service " + spec.getAnnotations().getName();
        var container = spec.getTask().getContainer();
        var warnings = new ArrayList<>(
                SERVICE.warnings(owner, spec.getAnnotations().getLabelsMap().keySet()));
        warnings.addAll(CONTAINER.warnings(owner, container.getLabelsMap().keySet()));
        container.getMountsList().forEach(mount -> warnings.addAll(MOUNT.warnings(mount)));
        return warnings;
    }

    public List<String> warnings(Mount mount) {
        var warnings = new ArrayList<>(
                warnings(name(mount), mount.getVolume().getLabelsMap().keySet()));
        var key = VolumeLabels.MAY_START_EMPTY.key();
        if (this == MOUNT
                && ValueType.BOOLEAN
                        .reader()
                        .apply(mount.getVolume()
                                .getLabelsOrDefault(key, "false")
                                .strip())
                        .isEmpty()) {
            warnings.add(ShownText.line(name(mount) + ": the label " + key + " counts as false: use true or false"));
        }
        return warnings;
    }

    /** As in "volume data". */
    public static String name(Mount mount) {
        return "volume " + (mount.getSource().isEmpty() ? "at " + mount.getTarget() : mount.getSource());
    }

    /** For a network, a secret or the like. */
    public List<String> warnings(Annotations object) {
        return warnings(
                words.substring("a ".length()) + " " + object.getName(),
                object.getLabelsMap().keySet());
    }
}
