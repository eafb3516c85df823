package dev.muster.node.training;

import dev.muster.node.host.DaemonFile;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/** The parts of the daemon that cannot run without root and containerd. Their classes are loaded by name instead. */
final class HostClasses {
    private static final Pattern OF_HOST =
            Pattern.compile("dev/muster/(worker|net|containerd|host|docker|node|metrics)/[^-]*[.]class");

    private HostClasses() {}

    static void load(Path directory) throws IOException {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (var jar = new JarFile(entry)) {
                jar.stream()
                        .map(JarEntry::getName)
                        .filter(OF_HOST.asMatchPredicate())
                        .forEach(HostClasses::initialize);
            }
        }
        // These load the libraries that every start needs.
        var _ = DaemonFile.withFile(
                "--config-file",
                Files.writeString(directory.resolve("daemon.json"), "{}").toString());
        try (var containerd = ContainerdClient.connect(directory.resolve("none.sock"), "training")) {
            var _ = containerd.version(Duration.ofSeconds(1));
        } catch (RuntimeFailure _) {
            // Nothing listens there.
        }
    }

    private static void initialize(String file) {
        try {
            Class.forName(file.substring(0, file.lastIndexOf('.')).replace('/', '.'));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
