package dev.muster.worker.runtime.containerd;

import dev.muster.host.Program;
import dev.muster.host.ResourceText;
import dev.muster.worker.kernel.KernelFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The AppArmor profile that containers run with where the kernel has AppArmor, as on Debian. Their specs name it, and
 * the kernel must have loaded it before they start. A reboot unloads all profiles. Stateless.
 */
final class AppArmor {
    static final String PROFILE = "muster-default";
    static final String PARSER = "apparmor_parser";

    private static final System.Logger LOG = System.getLogger(AppArmor.class.getName());

    private static final Path ENABLED = Path.of("/sys/module/apparmor/parameters/enabled");
    private static final Path PROFILES = Path.of("/etc/apparmor.d");
    private static final Path LOADED = Path.of("/sys/kernel/security/apparmor/profiles");
    private static final Duration LOAD_LIMIT = Duration.ofSeconds(30);

    private AppArmor() {}

    /** Whether AppArmor is enabled in the kernel. */
    static boolean enabled() {
        return KernelFiles.text(ENABLED).startsWith("Y");
    }

    /** Whether the kernel has the profile. */
    static boolean loaded() {
        return KernelFiles.lines(LOADED).stream().anyMatch(each -> each.startsWith(PROFILE + " "));
    }

    /** Loads the profile into the kernel and returns its name. On failure, logs the reason and returns empty. */
    static Optional<String> load() {
        if (!enabled()) {
            return Optional.empty();
        }
        try {
            new Program(PARSER, "--replace", "--skip-cache")
                    .input(text(PROFILES))
                    .answer(LOAD_LIMIT);
            return Optional.of(PROFILE);
        } catch (IOException e) {
            boolean earlier = loaded();
            String what =
                    earlier ? "containers keep an earlier AppArmor profile: " : "containers run without AppArmor: ";
            LOG.log(System.Logger.Level.WARNING, what + e.getMessage());
            return earlier ? Optional.of(PROFILE) : Optional.empty();
        }
    }

    /**
     * The administrator's own profile of that name, or else ours.
     *
     * @param profiles the host's profile directory
     */
    static byte[] text(Path profiles) throws IOException {
        Path own = profiles.resolve(PROFILE);
        if (Files.exists(own)) {
            return Files.readAllBytes(own);
        }
        // Newer kernels confine more kinds of actions. Without this line, all that the profile does not name is
        // forbidden.
        String abi = Files.exists(profiles.resolve("abi/3.0")) ? "abi <abi/3.0>,\n" : "";
        return (abi + ResourceText.of(AppArmor.class, "apparmor.profile")).getBytes(StandardCharsets.UTF_8);
    }

    /** Loads the profile again if an administrator's tool, such as aa-remove-unknown, has removed it. */
    static void keepLoaded() {
        if (!loaded()) {
            load();
        }
    }
}
