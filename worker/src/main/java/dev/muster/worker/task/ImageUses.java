package dev.muster.worker.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.ContainerSpec;
import dev.muster.api.FoundMount;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how a container uses the VOLUMEs of its image, which managers never read. Pure. */
final class ImageUses {
    /** They are part of the task's status. */
    private static final int MAX_ITEMS = 64;

    private static final int MAX_LENGTH = 256;

    /** Base images start these. They are no program until their arguments name one. */
    private static final Pattern INTERPRETER = Pattern.compile("(.*/)?((ba|a|da)?sh|node|bun|php|perl|python[\\d.]*)");

    private ImageUses() {}

    /** Empty if it has no data in them, or in their place. The spec must have all its mounts. */
    static Optional<ImageUse> of(ContainerSpec spec, ImageConfig image, List<FoundMount> found) {
        var mounts = Stream.concat(image.volumes().stream(), otherPlaces(spec, image, found))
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

    /** Where the spec sends the program instead: by a variable such as PGDATA, the working directory, or an argument. */
    private static Stream<String> otherPlaces(ContainerSpec spec, ImageConfig image, List<FoundMount> found) {
        if (image.volumes().isEmpty()) {
            return Stream.empty();
        }
        var names = image.env().stream()
                .map(entry -> variable(entry, image))
                .filter(entry -> entry.contains("="))
                .map(entry -> entry.split("=", 2)[0])
                .collect(Collectors.toSet());
        var byVariable = spec.getEnvList().stream()
                .map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2 && names.contains(parts[0]))
                .map(parts -> parts[1]);
        var byDirectory =
                Stream.of(spec.getDir()).filter(dir -> !dir.isEmpty() && isInVolume(image.workingDir(), image));
        var arguments = words(spec, image).stream()
                .map(word -> word.substring(word.indexOf('=') + 1))
                .collect(Collectors.toSet());
        var byArgument = spec.getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME
                        || FoundMounts.at(found, mount).isPresent())
                .map(Mount::getTarget)
                .filter(arguments::contains);
        return Stream.concat(byVariable, Stream.concat(byDirectory, byArgument));
    }

    private static boolean isInVolume(String path, ImageConfig image) {
        return path.startsWith("/")
                && !path.contains(":")
                && image.volumes().stream().anyMatch(volume -> NestedMounts.contains(volume, path));
    }

    private static String variable(String entry, ImageConfig image) {
        var parts = entry.split("=", 2);
        return parts.length == 2 && isInVolume(parts[1], image) ? entry : parts[0];
    }

    /** Also with further arguments, or with options alone, before which an entrypoint puts the image's program. */
    private static boolean runsOwnCommand(ContainerSpec spec, ImageConfig image) {
        var command = OciProcess.command(spec, image);
        var words = words(spec, image);
        if (words.equals(image.cmd())
                || command.equals(Stream.concat(image.entrypoint().stream(), image.cmd().stream())
                        .toList())) {
            return true;
        }
        var program = image.cmd().stream().findFirst().orElse("-");
        return !program.startsWith("-")
                && !INTERPRETER.matcher(image.cmd().getLast()).matches()
                && (startsWith(words, image.cmd())
                        || (!words.isEmpty() && words.getFirst().startsWith("-")));
    }

    /** The command after the image's entrypoint. Of a line for a shell, its last command. */
    private static List<String> words(ContainerSpec spec, ImageConfig image) {
        var words = after(image.entrypoint(), OciProcess.command(spec, image));
        if (words.size() != 3
                || !words.getFirst().endsWith("sh")
                || !words.get(1).matches("-[a-z]*c")) {
            return words;
        }
        var commands = words.getLast().strip().split("&&|[;\n]", -1);
        var last = List.of(commands[commands.length - 1].strip().split("\\s+", -1));
        return after(image.entrypoint(), after(List.of("exec"), last));
    }

    private static List<String> after(List<String> start, List<String> words) {
        return startsWith(words, start) ? words.subList(start.size(), words.size()) : words;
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
