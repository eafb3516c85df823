package dev.muster.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The programs that {@code deploy/host-setup.sh} takes from conda-forge. */
public final class CondaPackage {
    private CondaPackage() {}

    /** A file of a package. Skips the test if the package is not installed. */
    public static Path file(String name, String path) {
        Path prefix = Path.of("/opt/muster-tests", name);
        assumeTrue(
                Files.isDirectory(prefix),
                name + " is not installed: deploy/host-setup.sh --all-tests installs it if there is micromamba");
        return prefix.resolve(path);
    }
}
