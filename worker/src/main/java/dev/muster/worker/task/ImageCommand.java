package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.worker.runtime.ImageConfig;
import dev.muster.worker.runtime.oci.OciProcess;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the command of a container. Pure. */
final class ImageCommand {
    /** No variable turns one of these into another program, as it does with many applications. */
    private static final Pattern DATABASE =
            Pattern.compile("(?:^|/)(postgres|redis|valkey|keydb|mysql|mariadb|mongo)(?:ql|d|-server)?(?:/|$)");

    private ImageCommand() {}

    /** The database server that the image starts by itself, if the container runs it. An entrypoint puts it before options. */
    static Optional<String> database(ContainerSpec spec, ImageConfig image) {
        var own = image.cmd().stream().findFirst().orElse("");
        var first = words(spec, image).stream().findFirst().orElse("");
        return DATABASE.matcher(own)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .filter(_ -> first.equals(own) || first.endsWith("/" + own) || first.startsWith("-"));
    }

    /** The command after the image's entrypoint. Of a line for a shell, its last command. */
    static List<String> words(ContainerSpec spec, ImageConfig image) {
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
        return Collections.indexOfSubList(words, start) == 0 ? words.subList(start.size(), words.size()) : words;
    }
}
