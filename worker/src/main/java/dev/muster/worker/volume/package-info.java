/**
 * Named and anonymous volumes of this node, as Docker's local driver keeps them: each is a directory, on which the file
 * system in its options, if any, is mounted while the volume is in use. Volumes are never deleted with a task, except
 * the anonymous ones of that task.
 *
 * <p>May depend on {@code mount} and {@code event}. Start reading at {@link dev.muster.worker.volume.LocalVolumes}.
 */
@NullMarked
package dev.muster.worker.volume;

import org.jspecify.annotations.NullMarked;
