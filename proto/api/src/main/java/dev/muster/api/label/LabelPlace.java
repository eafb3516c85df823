package dev.muster.api.label;

import dev.muster.api.Annotations;
import dev.muster.api.ImageBuilds;
import dev.muster.api.LetterCase;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ShownText;
import dev.muster.api.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where labels can be given, and which of Muster's own have an effect there. Any other that begins with {@code muster.} is
 * reported, but not refused: any label is valid. Pure.
 */
public enum LabelPlace {
    SERVICE("a service", "put it under deploy.labels, or give it with --label of a service"),
    MOUNT("a volume", "give it to a volume of a stack file, or with volume-label in --mount of a service"),
    NODE("a node", "give it to a node"),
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

    private List<String> keys() {
        return switch (this) {
            case SERVICE ->
                Stream.concat(
                                Stream.of(RouteLabels.KEY, CsiLabel.KEY, VolumeLabels.BEFORE),
                                ReleaseLabels.ALL.stream().map(Label::key))
                        .toList();
            case MOUNT ->
                Stream.concat(VolumeLabels.POLICY.stream(), Stream.of(VolumeLabels.MAY_START_EMPTY))
                        .toList();
            case NODE -> List.of(IngressLabel.KEY);
            case CONTAINER, VOLUME, EXTERNAL_VOLUME, CLUSTER_VOLUME, NETWORK, SECRET, CONFIG -> List.of();
        };
    }

    private boolean has(String key) {
        return keys().contains(key) || (this == SERVICE && RouteLabels.isKey(key));
    }

    /** The owner is named as in "service web". */
    public List<String> warnings(String owner, Collection<String> labels) {
        return labels.stream()
                .filter(key ->
                        LetterCase.lower(key).startsWith("muster.") && !has(key) && !key.equals(ImageBuilds.ID_LABEL))
                .sorted()
                .map(key -> ShownText.line(owner + ": the label " + key + " has no effect on " + words + hint(key)))
                .toList();
    }

    private String hint(String key) {
        var all = Stream.concat(Stream.of(this), Stream.of(values()))
                .flatMap(place -> place.keys().stream())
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
        return warnings(
                "volume " + (mount.getSource().isEmpty() ? "at " + mount.getTarget() : mount.getSource()),
                mount.getVolume().getLabelsMap().keySet());
    }

    /** For a network, a secret or the like. */
    public List<String> warnings(Annotations object) {
        return warnings(
                words.substring("a ".length()) + " " + object.getName(),
                object.getLabelsMap().keySet());
    }
}
