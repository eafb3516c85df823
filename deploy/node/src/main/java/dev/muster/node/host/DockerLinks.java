package dev.muster.node.host;

import dev.muster.api.container.DockerDirectory;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes this node's volumes and logs appear in Docker's data directory. Stateless.
 *
 * <p>They are links and not mounts, so that deleting Docker's directory deletes nothing of Muster. They go through one
 * more link, {@code muster}: that tells them from links of the operator, and the package removes only such links.
 */
public final class DockerLinks {
    private static final Path OWN = Path.of("muster");

    private DockerLinks() {}

    /** Replaces nothing of Docker except empty directories. Returns a message for each link that cannot be made. */
    public static List<String> make(Path docker, Path dataDir) {
        var problems = new ArrayList<String>();
        try {
            Path own = Files.createDirectories(docker).resolve(OWN);
            if (Files.isSymbolicLink(own)) {
                Files.delete(own);
            }
            // Relative, so that it also works in a container that has mounted the host's root at another path.
            Files.createSymbolicLink(own, docker.toRealPath().relativize(dataDir.toRealPath()));
            for (var each : DockerDirectory.LINKS.entrySet()) {
                Path link = docker.resolve(each.getKey());
                if (!link(link, OWN.resolve(each.getValue()))) {
                    problems.add(
                            link + " contains Docker's data, so tools cannot find Muster's data there: move it away"
                                    + " and restart musterd");
                }
            }
        } catch (IOException e) {
            problems.add("cannot create the links in " + docker + ", so tools cannot find Muster's data there: " + e);
        }
        return problems;
    }

    private static boolean link(Path link, Path target) throws IOException {
        if (Files.isDirectory(link, LinkOption.NOFOLLOW_LINKS)) {
            try {
                Files.delete(link);
            } catch (DirectoryNotEmptyException _) {
                return false;
            }
        }
        if (Files.notExists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(link, target);
        }
        return Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target);
    }
}
