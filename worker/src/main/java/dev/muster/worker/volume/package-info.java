/**
 * Named and anonymous volumes of this node, as Docker's local driver keeps them: each is a directory, on which the file
 * system in its options, if any, is mounted while the volume is in use. Volumes are never deleted with a task, except
 * the anonymous ones of that task. The content of a volume with another driver is kept by one of Docker's volume
 * plugins, and its directory has only its description and the journal of its mounts.
 *
 * <p>May depend on {@code mount} and {@code event}. Start reading at {@link dev.muster.worker.volume.LocalVolumes}.
 */
@NullMarked
package dev.muster.worker.volume;

import org.jspecify.annotations.NullMarked;
