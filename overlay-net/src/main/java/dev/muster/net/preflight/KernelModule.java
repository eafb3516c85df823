package dev.muster.net.preflight;

import dev.muster.host.Program;
import java.io.IOException;
import java.time.Duration;

/** Modules of the running kernel. Stateless. */
public final class KernelModule {
    private static final System.Logger LOG = System.getLogger(KernelModule.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private KernelModule() {}

    /** Loads a module. Returns false if there is no such module, or if this process may not load it. */
    public static boolean load(String name) {
        try {
            new Program("modprobe", "-q", name).answer(TIMEOUT);
            return true;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "modprobe {0}: {1}", name, e.getMessage());
            return false;
        }
    }
}
