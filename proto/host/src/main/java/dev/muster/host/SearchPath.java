package dev.muster.host;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directories in which programs are looked up, written as in PATH. Only absolute ones count. */
public record SearchPath(String directories) {
    /** A shell's path may lack the administrator's directories. */
    private static final String STANDARD = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** This process's own path, and then the standard directories. */
    public static SearchPath ofProcess() {
        return of(System.getenv());
    }

    /** The environment's path, and then the standard directories. */
    public static SearchPath of(Map<String, String> environment) {
        var own = new SearchPath(environment.getOrDefault("PATH", "")).absolute();
        return new SearchPath(Stream.concat(own, Stream.of(STANDARD)).collect(Collectors.joining(":")));
    }

    private Stream<String> absolute() {
        return Stream.of(directories.split(":", -1)).filter(directory -> directory.startsWith("/"));
    }

    /** Finds a program by its name, or by its absolute path. */
    public Optional<Path> find(String program) {
        return all(program).findFirst();
    }

    /** All programs of this name, in the order of their directories. */
    public Stream<Path> all(String program) {
        return absolute()
                .map(directory -> Path.of(directory).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }
}
