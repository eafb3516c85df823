package dev.muster.api.volume;

import dev.muster.api.ClusterVolume;
import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.CsiAttachment;
import dev.muster.api.CsiWork;
import dev.muster.api.Mount;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.label.CsiLabel;
import dev.muster.api.text.LetterCase;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules and words for cluster volumes. Pure. */
public final class ClusterVolumes {
    /** The source of a mount that takes any volume of a group begins with this. */
    public static final String GROUP = "group:";

    /** CSI limits names to 128 bytes. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,127}");

    private static final int MAX_SPEC_BYTES = 16 << 10;

    public enum State {
        CREATING,
        AVAILABLE,
        IN_USE,
        REMOVING,
        /** A call to its driver fails, or a node that has it is lost. */
        BLOCKED
    }

    private ClusterVolumes() {}

    /** Whether a mount of the type cluster can have this source. */
    public static boolean isSource(String source) {
        return NAME.matcher(source.startsWith(GROUP) ? source.substring(GROUP.length()) : source)
                .matches();
    }

    public static List<Mount> mounts(TaskSpec task) {
        return task.getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.CLUSTER)
                .toList();
    }

    /** The names of a task's cluster volumes, by the source of the mount. */
    public static Map<String, String> of(Task task) {
        var names = new LinkedHashMap<String, String>();
        task.getClusterVolumesList().forEach(volume -> names.put(volume.getSource(), volume.getName()));
        return names;
    }

    /** The sources by which mounts get this volume. */
    public static List<String> sources(ClusterVolume volume) {
        var group = volume.getSpec().getGroup();
        return group.isEmpty() ? List.of(volume.getId()) : List.of(volume.getId(), GROUP + group);
    }

    public static Optional<String> problem(ClusterVolumeSpec spec) {
        var name = spec.getAnnotations().getName();
        var driver = spec.getDriver().getName();
        String problem;
        if (!NAME.matcher(name).matches()
                || !(spec.getGroup().isEmpty() || NAME.matcher(spec.getGroup()).matches())) {
            problem = "its name and its group must match " + NAME;
        } else if (driver.equals("local")
                || CsiLabel.DRIVER_NAME.reader().apply(driver).isEmpty()) {
            problem = "its driver must be the name in the label " + CsiLabel.LABEL.key() + " of a service, not \""
                    + driver + "\"";
        } else if (spec.getRequiredBytes() < 0
                || (spec.getLimitBytes() != 0 && spec.getLimitBytes() < spec.getRequiredBytes())) {
            problem = "its required size must be between 0 and its limit";
        } else if (spec.getScope() == ClusterVolumeSpec.Scope.UNRECOGNIZED
                || spec.getSharing() == ClusterVolumeSpec.Sharing.UNRECOGNIZED
                || spec.getAvailability() == ClusterVolumeSpec.Use.UNRECOGNIZED) {
            problem = "it has an unknown scope, sharing or availability";
        } else if (spec.getSerializedSize() > MAX_SPEC_BYTES) {
            problem = "its description is larger than " + MAX_SPEC_BYTES + " bytes";
        } else {
            return Optional.empty();
        }
        return Optional.of("cluster volume " + name + ": " + problem);
    }

    /** A scope, a sharing or an availability as users write it. */
    public static String word(Enum<?> value) {
        return LetterCase.lower(value.name());
    }

    /** The reverse of {@link #word}; the default for an empty text. Throws {@link RpcFailure} for an unknown word. */
    public static <E extends Enum<E>> E parse(String what, String text, E[] values) {
        // The last one is UNRECOGNIZED.
        var known = List.of(values).subList(0, values.length - 1);
        return known.stream()
                .filter(value -> text.isEmpty() || word(value).equals(text))
                .findFirst()
                .orElseThrow(() -> new RpcFailure(
                        RpcCode.INVALID_ARGUMENT,
                        "invalid " + what + " \"" + text + "\": use "
                                + known.stream().map(ClusterVolumes::word).collect(Collectors.joining(", "))));
    }

    /** Whether it is never attached to two nodes. */
    public static boolean onOneNode(ClusterVolumeSpec spec) {
        return spec.getScope() == ClusterVolumeSpec.Scope.SINGLE || spec.getSharing() == ClusterVolumeSpec.Sharing.NONE;
    }

    /** Whether its node may have it mounted, and must unmount it before the driver detaches it. */
    public static boolean mayBeMounted(CsiAttachment attachment) {
        return !attachment.hasStep() || attachment.getStep().getType() == CsiWork.Type.RELEASE;
    }

    /** What keeps the volume from going on, and what to do. */
    public static Optional<String> obstacle(ClusterVolume volume) {
        return Stream.concat(
                        volume.getAttachmentsList().stream()
                                .map(one -> one.getLost() && mayBeMounted(one)
                                        ? "it is attached to " + one.getHostname()
                                                + ", which is down. If that host is powered off, run: muster volume"
                                                + " detach --force "
                                                + volume.getId()
                                        : one.getStep().getError()),
                        Stream.of(volume.getStep().getError()))
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    public static State state(ClusterVolume volume) {
        if (obstacle(volume).isPresent()) {
            return State.BLOCKED;
        }
        if (volume.getPendingDelete() || !volume.hasCreated()) {
            return volume.getPendingDelete() ? State.REMOVING : State.CREATING;
        }
        return volume.getAttachmentsCount() > 0 ? State.IN_USE : State.AVAILABLE;
    }

    /** Docker's words, followed by the obstacle. */
    public static String status(ClusterVolume volume) {
        int nodes = volume.getAttachmentsCount();
        var used = nodes == 0 ? "created" : "in use (" + nodes + (nodes == 1 ? " node)" : " nodes)");
        var phase = volume.hasCreated() ? used : "pending creation";
        return (volume.getPendingDelete() ? "pending removal" : phase)
                + obstacle(volume).map(text -> ": " + text).orElse("");
    }
}
