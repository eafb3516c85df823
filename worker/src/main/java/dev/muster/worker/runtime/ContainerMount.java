package dev.muster.worker.runtime;

import dev.muster.api.text.LetterCase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A mount in a container, in addition to the files of its image. */
public sealed interface ContainerMount {

    /** Absolute path in the container. */
    String target();

    /**
     * A file or directory of the host.
     *
     * @param source must exist on the host
     * @param recursive whether mounts below the source are included; always false for a file
     * @param writableBelow whether mounts below the source stay writable when the mount itself is read-only
     * @param propagation how later mounts below the source propagate between host and container
     * @param own whether it exists for containers, as a volume does: its owners are then users of the container
     */
    record Bind(
            Path source,
            String target,
            boolean readOnly,
            boolean recursive,
            boolean writableBelow,
            Propagation propagation,
            boolean own)
            implements ContainerMount {
        public Bind {
            requireAbsolute(target);
            recursive &= Files.isDirectory(source) || Files.notExists(source);
        }

        public Bind(
                Path source,
                String target,
                boolean readOnly,
                boolean recursive,
                boolean writableBelow,
                Propagation propagation) {
            this(source, target, readOnly, recursive, writableBelow, propagation, false);
        }

        /** The default bind of a volume, or of a file that is made for the container. */
        public static Bind own(Path source, String target, boolean readOnly) {
            return new Bind(source, target, readOnly, true, false, Propagation.RPRIVATE, true);
        }

        /** Docker's default bind: recursive and private. Read-only, if set, is recursive too. */
        public static Bind of(Path source, String target, boolean readOnly) {
            return new Bind(source, target, readOnly, true, false, Propagation.RPRIVATE);
        }
    }

    /**
     * A file system in memory.
     *
     * @param sizeBytes 0: the kernel's default, half of the memory
     * @param mode permission bits of its root; 0: those of the image's directory there, or 1777 if it has none
     * @param options further mount options, "key" or "key=value"
     */
    record Tmpfs(String target, long sizeBytes, int mode, List<String> options, boolean readOnly)
            implements ContainerMount {
        public Tmpfs {
            requireAbsolute(target);
            options = List.copyOf(options);
        }

        /** True if neither {@link #mode} nor the options set a mode. */
        public boolean anyMode() {
            return mode == 0 && options.stream().noneMatch(each -> each.startsWith("mode="));
        }

        public Tmpfs withMode(int other) {
            return new Tmpfs(target, sizeBytes, other, options, readOnly);
        }
    }

    /** Names as in mount(8). */
    enum Propagation {
        PRIVATE,
        RPRIVATE,
        SHARED,
        RSHARED,
        SLAVE,
        RSLAVE;

        /** Parses Docker's name for a propagation; empty means the default, rprivate. */
        public static Propagation parse(String word) {
            for (Propagation each : values()) {
                if (each.word().equals(word)) {
                    return each;
                }
            }
            if (word.isEmpty()) {
                return RPRIVATE;
            }
            throw RuntimeFailure.invalid(
                    "unknown bind propagation '" + word + "': use private, rprivate, shared, rshared, slave or rslave");
        }

        /** The non-recursive form of this propagation. */
        public Propagation ofOne() {
            return switch (this) {
                case PRIVATE, RPRIVATE -> PRIVATE;
                case SHARED, RSHARED -> SHARED;
                case SLAVE, RSLAVE -> SLAVE;
            };
        }

        public String word() {
            return LetterCase.lower(name());
        }
    }

    private static void requireAbsolute(String target) {
        if (!target.startsWith("/")) {
            throw RuntimeFailure.invalid("mount target '" + target + "' must be an absolute path in the container");
        }
    }
}
