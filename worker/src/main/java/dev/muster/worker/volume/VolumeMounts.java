package dev.muster.worker.volume;

import dev.muster.host.DurationText;
import dev.muster.worker.mount.BlockingCalls;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.mount.Mounts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/** Mounts the file systems that volumes' options name. Stateless: the kernel knows what is mounted. */
final class VolumeMounts {
    /** The timeout for a remote server. The mount may still succeed later, and the next attempt then finds it. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Mounts the volume unless it is already mounted.
     *
     * @param late runs on its own thread if the mount succeeds after this method has given up
     */
    void mount(Volume volume, MountOptions options, Runnable late) {
        if (MountTable.isMountPoint(volume.mountpoint())) {
            return;
        }
        if (options.bind() && !Files.exists(Path.of(options.device()))) {
            throw new VolumeFailure(
                    VolumeFailure.Kind.INVALID,
                    "failed to mount local volume " + volume.name() + ": device " + options.device()
                            + " does not exist on this node");
        }
        if (!options.remote()) {
            mountNow(volume, options);
            return;
        }
        try {
            Supplier<Volume> work = () -> {
                mountNow(volume, options);
                return volume;
            };
            var mounted = BlockingCalls.call("mount-" + volume.name(), TIMEOUT, work, any -> late.run());
            if (mounted.isEmpty()) {
                throw new VolumeFailure(
                        VolumeFailure.Kind.IO,
                        "failed to mount local volume " + volume.name() + ": " + options.device()
                                + " does not respond within " + DurationText.exact(TIMEOUT));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VolumeFailure(VolumeFailure.Kind.IO, "mounting volume " + volume.name() + " was interrupted", e);
        }
    }

    private static void mountNow(Volume volume, MountOptions options) {
        try {
            var kernelOptions =
                    options.kernelOptions(host -> InetAddress.getByName(host).getHostAddress());
            Mounts.mount(options.device(), volume.mountpoint(), options.type(), options.flags(), kernelOptions);
            adjust(volume.mountpoint(), options);
        } catch (UnknownHostException e) {
            throw new VolumeFailure(
                    VolumeFailure.Kind.IO,
                    "failed to mount local volume " + volume.name() + ": cannot resolve " + e.getMessage(),
                    e);
        } catch (MountFailure e) {
            throw new VolumeFailure(
                    VolumeFailure.Kind.INVALID,
                    "failed to mount local volume " + volume.name() + ": " + e.getMessage(),
                    e);
        }
    }

    /** Applies the options that need calls of their own. A mount that lacks them does not stay. */
    private static void adjust(Path mountpoint, MountOptions options) {
        try {
            if (options.remount()) {
                long flags = options.flags() | Mounts.restrictions(mountpoint);
                Mounts.mount("none", mountpoint, "none", flags | Mounts.REMOUNT, "");
            }
            if (options.propagation() != 0) {
                Mounts.mount("none", mountpoint, "none", options.propagation(), "");
            }
        } catch (MountFailure e) {
            detach(mountpoint, options);
            throw e;
        }
    }

    /** Unmounts anything that this class has mounted for the volume. */
    void unmount(Volume volume) {
        if (!volume.ofPlugin()) {
            MountOptions.of(volume.options()).ifPresent(options -> detach(volume.mountpoint(), options));
        }
    }

    private static void detach(Path mountpoint, MountOptions options) {
        if (options.bind() && MountTable.isMountPoint(mountpoint)) {
            // Unmounting a shared bind would also unmount what is mounted below its source.
            Mounts.mount("none", mountpoint, "none", Mounts.PRIVATE | Mounts.RECURSIVE, "");
        }
        // There may be several mounts if a server finally answered several attempts.
        Mounts.unmountAll(mountpoint);
    }
}
