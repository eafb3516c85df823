package dev.muster.worker.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.ContainerSpec;
import dev.muster.api.ImageUse;
import dev.muster.api.Mount;
import dev.muster.api.volume.NestedMounts;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.worker.runtime.ImageConfig;
import dev.muster.worker.runtime.oci.OciProcess;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says how a container uses the VOLUMEs of its image, which managers never read. Pure. */
final class ImageUses {
    /** They are part of the task's status. */
    private static final int MAX_ITEMS = 64;

    private static final int MAX_LENGTH = 256;

    /** Base images start these. They are no program until their arguments name one. */
    private static final Pattern INTERPRETER = Pattern.compile("(.*/)?((ba|a|da)?sh|node|bun|php|perl|python[\\d.]*)");

    private ImageUses() {}

    /** Empty if it has no data in them. The spec must have all its mounts. */
    static Optional<ImageUse> of(ContainerSpec spec, ImageConfig image) {
        var mounts = image.volumes().stream()
                .flatMap(volume -> spec.getMountsList().stream()
                        .filter(mount -> NestedMounts.same(mount.getTarget(), volume))
                        .findFirst()
                        .or(() -> NestedMounts.around(spec.getMountsList(), volume))
                        .stream())
                .filter(ServiceMounts::holdsData)
                .toList();
        if (mounts.isEmpty()) {
            return Optional.empty();
        }
        var targets =
                mounts.stream().filter(mount -> !ServiceMounts.isKept(mount)).map(Mount::getTarget);
        var use = ImageUse.newBuilder()
                .addAllTargets(bounded(targets))
                .addAllVariables(bounded(image.env().stream().map(entry -> variable(entry, image))));
        if (runsOwnCommand(spec, image)) {
            var command = List.of(image.entrypoint(), image.cmd()).toString();
            use.setOwnCommand(UUID.nameUUIDFromBytes(command.getBytes(UTF_8)).toString());
        }
        return Optional.of(use.build());
    }

    private static String variable(String entry, ImageConfig image) {
        var parts = entry.split("=", 2);
        boolean isData = parts.length == 2
                && parts[1].startsWith("/")
                && !parts[1].contains(":")
                && image.volumes().stream().anyMatch(volume -> NestedMounts.contains(volume, parts[1]));
        return isData ? entry : parts[0];
    }

    /** Also with further arguments, or with options alone, before which an entrypoint puts the image's program. */
    private static boolean runsOwnCommand(ContainerSpec spec, ImageConfig image) {
        var words = OciProcess.command(spec, image);
        if (startsWith(words, image.entrypoint())) {
            words = words.subList(image.entrypoint().size(), words.size());
        } else if (!startsWith(words, image.cmd())) {
            return false;
        }
        if (words.isEmpty() || words.equals(image.cmd())) {
            return true;
        }
        var program = image.cmd().stream().findFirst().orElse("-");
        return !program.startsWith("-")
                && !INTERPRETER.matcher(image.cmd().getLast()).matches()
                && (startsWith(words, image.cmd()) || words.getFirst().startsWith("-"));
    }

    private static boolean startsWith(List<String> words, List<String> start) {
        return words.size() >= start.size() && words.subList(0, start.size()).equals(start);
    }

    private static List<String> bounded(Stream<String> texts) {
        return texts.filter(text -> text.length() <= MAX_LENGTH)
                .distinct()
                .sorted()
                .limit(MAX_ITEMS)
                .toList();
    }
}
