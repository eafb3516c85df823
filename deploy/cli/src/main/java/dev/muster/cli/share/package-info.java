/**
 * Images that the cluster stores itself: {@code muster image share}, {@code unshare} and {@code ls --shared}. Reads the
 * archives that Docker, Podman and buildah write, and sends a manager the layers that the cluster lacks. Uses no other
 * group of commands. Start with {@link dev.muster.cli.share.Sharing}.
 */
@NullMarked
package dev.muster.cli.share;

import org.jspecify.annotations.NullMarked;
