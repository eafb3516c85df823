package dev.muster.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The programs that {@code deploy/host-setup.sh} takes from conda-forge. */
public final class CondaPackage {
    private CondaPackage() {}

    /** A file of a package. Skips the test if the package is not installed. */
    public static Path file(String name, String path) {
        var found = find(name, path);
        assumeTrue(
                found.isPresent(),
                name + " is not installed: deploy/host-setup.sh --all-tests installs it if there is micromamba");
        return found.orElseThrow();
    }

    /** The same; empty if the package is not installed. */
    public static Optional<Path> find(String name, String path) {
        return Optional.of(Path.of("/opt/muster-tests", name))
                .filter(Files::isDirectory)
                .map(prefix -> prefix.resolve(path));
    }
}
