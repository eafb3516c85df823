package dev.muster.api.container;

import dev.muster.api.KernelSettings;
import dev.muster.api.StandaloneSpec;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The words by which a stand-alone container asks for a namespace of its host or of another container. Pure. */
public final class SharedNamespaces {
    public static final String HOST = "host";

    /** An IPC namespace of its own, whose shared memory other containers can have too. */
    public static final String SHAREABLE = "shareable";

    /** An IPC namespace of its own, without shared memory. */
    public static final String NONE = "none";

    private static final String CONTAINER = "container:";

    private SharedNamespaces() {}

    /** The container that a mode, or the name of a network, stands for. */
    public static Optional<String> container(String mode) {
        return mode.startsWith(CONTAINER) ? Optional.of(mode.substring(CONTAINER.length())) : Optional.empty();
    }

    /** The same mode, with another word for its container. */
    public static String renamed(String mode, UnaryOperator<String> word) {
        return container(mode).map(name -> CONTAINER + word.apply(name)).orElse(mode);
    }

    /** The container whose network this one uses. */
    public static Optional<String> networkOwner(StandaloneSpec spec) {
        return spec.getNetworksList().stream()
                .flatMap(config -> container(config.getTarget()).stream())
                .findFirst();
    }

    /** The modes by the flags that set them. */
    public static SortedMap<String, String> byFlag(KernelSettings kernel) {
        return new TreeMap<>(Map.of(
                "--pid", kernel.getPidMode(),
                "--ipc", kernel.getIpcMode(),
                "--uts", kernel.getUtsMode(),
                "--cgroupns", kernel.getCgroupnsMode(),
                "--userns", kernel.getUsernsMode()));
    }
}
