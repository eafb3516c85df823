package dev.muster.stack.load;

import dev.muster.stack.document.Dialect;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SourceText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The context in which a stack file is read: the directory that relative paths start from, the variables, the files,
 * and where problems and warnings go.
 */
public record LoadContext(
        String directory,
        Variables variables,
        Dialect dialect,
        FileReader files,
        Problems problems,
        List<String> warnings) {

    /** The same size limit that the command has for stack files. */
    private static final int MAX_BYTES = 5 << 20;

    void warn(Problems notices) {
        // Several services may read the same file.
        notices.all().stream()
                .map(Object::toString)
                .filter(warning -> !warnings.contains(warning))
                .forEach(warnings::add);
    }

    /** The same for files in another directory. */
    public LoadContext in(String other, Variables others) {
        return new LoadContext(other, others, dialect, files, problems, warnings);
    }

    /** Reads a stack file that another one names at this position; empty if a problem was added. */
    Optional<StackLoader.Source> source(String path, Position at) {
        String absolute = absolute(path);
        try {
            byte[] bytes = files.read(absolute, MAX_BYTES);
            if (bytes.length > MAX_BYTES) {
                problems.add(at, absolute + " is larger than " + MAX_BYTES + " bytes");
                return Optional.empty();
            }
            return SourceText.decode(absolute, bytes, problems).map(text -> new StackLoader.Source(absolute, text));
        } catch (IOException failure) {
            problems.addUnread(at, reason(absolute, failure), absolute, failure);
            return Optional.empty();
        }
    }

    /** The system's reason why a file could not be read. */
    public static String reason(String path, IOException failure) {
        return "open " + path + ": "
                + switch (failure) {
                    case NoSuchFileException _ -> "no such file or directory";
                    case AccessDeniedException _ -> "permission denied";
                    default -> String.valueOf(failure.getMessage());
                };
    }

    /**
     * A path as the user wrote it, made absolute: ~ is the home directory, relative ones start at the stack file. An
     * absolute path stays unchanged, because a trailing slash in a mount's source is part of the service's spec.
     */
    public String absolute(String path) {
        String home = path.equals("~") || path.startsWith("~/")
                ? variables.ofCaller("HOME").orElse("")
                : "";
        String expanded = home.isEmpty() ? path : home + path.substring(1);
        if (expanded.startsWith("/")) {
            return expanded;
        }
        return Path.of(directory).resolve(expanded).normalize().toString();
    }
}
