package dev.muster.api.label;

import dev.muster.api.Annotations;
import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where labels can be given, and which of Muster's own have an effect there. Any other that begins with {@code muster.} is
 * refused if it is new, and reported if its object has it already. Pure.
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
        return withoutEffect(labels)
                .map(text -> ShownText.line(owner + ": " + text))
                .toList();
    }

    private Stream<String> withoutEffect(Collection<String> labels) {
        return labels.stream()
                .filter(key -> LetterCase.lower(key).startsWith(Labels.PREFIX) && !has(key))
                .sorted()
                .map(key -> "the label " + key + " has no effect on " + words + hint(key));
    }

    /** Why an object cannot get these labels; empty if it has all those without an effect already. */
    public Optional<String> refusal(Map<String, String> wanted, Map<String, String> present) {
        // Clients send back the label that earlier releases have put on containers.
        var added =
                wanted.keySet().stream().filter(key -> !present.containsKey(key) && !key.equals(ImageBuilds.ID_LABEL));
        return withoutEffect(added.toList()).findFirst().map(ShownText::line);
    }

    /** The same for a new object. */
    public Optional<String> refusal(Map<String, String> wanted) {
        return refusal(wanted, Map.of());
    }

    /** The same for a service, its containers and its mounts. What an earlier spec has in the same place may stay. */
    public static Optional<String> refusal(ServiceSpec spec, List<ServiceSpec> earlier) {
        var container = spec.getTask().getContainer();
        var ofService = new HashMap<String, String>();
        var ofContainer = new HashMap<String, String>();
        var ofMounts = new HashMap<String, Map<String, String>>();
        for (var old : earlier) {
            ofService.putAll(old.getAnnotations().getLabelsMap());
            ofContainer.putAll(old.getTask().getContainer().getLabelsMap());
            for (var mount : old.getTask().getContainer().getMountsList()) {
                ofMounts.computeIfAbsent(name(mount), _ -> new HashMap<>())
                        .putAll(mount.getVolume().getLabelsMap());
            }
        }
        return SERVICE.refusal(spec.getAnnotations().getLabelsMap(), ofService)
                .or(() -> CONTAINER.refusal(container.getLabelsMap(), ofContainer))
                .or(() -> container.getMountsList().stream()
                        .flatMap(mount -> MOUNT
                                .refusal(mount.getVolume().getLabelsMap(), ofMounts.getOrDefault(name(mount), Map.of()))
                                .map(text -> name(mount) + ": " + text)
                                .stream())
                        .findFirst());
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
