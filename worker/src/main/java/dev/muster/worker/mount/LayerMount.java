package dev.muster.worker.mount;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Mounts the layers of an image read-only. The kernel accepts one page of options. That is too little for the full
 * paths of 50 layers, but enough for hundreds of paths relative to their parent directory. So a separate thread changes
 * to that directory, mounts, and ends. Stateless; any thread.
 */
@SuppressWarnings("restricted")
public final class LayerMount {

    /** linux/sched.h: gives the thread its own working directory. */
    private static final int CLONE_FS = 0x200;

    private static final MethodHandle UNSHARE = Libc.function("unshare", JAVA_INT);
    private static final MethodHandle CHDIR = Libc.function("chdir", ADDRESS);

    private LayerMount() {}

    /**
     * Mounts the layers.
     *
     * @param layers their directories, at least one, the uppermost first
     * @param options the overlayfs options other than those that name directories
     */
    public static void mount(List<Path> layers, List<String> options, Path target) {
        if (layers.size() == 1) {
            Mounts.mount(layers.getFirst().toString(), target, "none", Mounts.BIND, "");
            return;
        }
        Path parent = commonParent(layers);
        String lower = layers.stream()
                .map(each -> parent.relativize(each).toString())
                .collect(Collectors.joining(":", "lowerdir=", ""));
        String all = options.isEmpty() ? lower : String.join(",", options) + "," + lower;
        inDirectory(parent, () -> Mounts.mount("overlay", target.toAbsolutePath(), "overlay", Mounts.READ_ONLY, all));
    }

    private static Path commonParent(List<Path> layers) {
        Path parent = Objects.requireNonNull(layers.getFirst().toAbsolutePath().getParent());
        for (Path each : layers) {
            while (!each.startsWith(parent)) {
                parent = Objects.requireNonNull(parent.getParent(), "the paths of layers are absolute");
            }
        }
        return parent;
    }

    private static void inDirectory(Path directory, Runnable work) {
        var failure = new AtomicReference<@Nullable Throwable>();
        var thread = Thread.ofPlatform().name("layer-mount").start(() -> {
            try {
                goTo(directory);
                work.run();
            } catch (Throwable e) {
                failure.set(e);
            }
        });
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        var thrown = failure.get();
        if (thrown != null) {
            throw Libc.unchecked(thrown);
        }
    }

    private static void goTo(Path directory) throws Throwable {
        try (var arena = Arena.ofConfined()) {
            var state = Libc.state(arena);
            if ((int) UNSHARE.invokeExact(state, CLONE_FS) != 0) {
                throw Libc.failure("could not give a thread its own directory", state);
            }
            if ((int) CHDIR.invokeExact(state, arena.allocateFrom(directory.toString())) != 0) {
                throw Libc.failure("could not change directory to " + directory, state);
            }
        }
    }
}
