/**
 * The system calls for mounts and for path lookups that must stay inside a directory.
 * {@link dev.muster.worker.mount.Mounts} mounts the tmpfs of secrets and the file systems that volume options name.
 * {@link dev.muster.worker.mount.HeldPath} looks up files where links are untrusted: in images, volumes and containers.
 * {@link dev.muster.worker.mount.Rebind} replaces a mount in a running container.
 *
 * <p>Depends on nothing else in the worker. Start reading at {@code Mounts}.
 */
@NullMarked
package dev.muster.worker.mount;

import org.jspecify.annotations.NullMarked;
