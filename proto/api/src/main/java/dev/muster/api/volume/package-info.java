/**
 * The rules and words for volumes and their operations that managers, nodes and clients share. Pure. Start reading at
 * {@link dev.muster.api.volume.DataCheck}.
 */
@NullMarked
package dev.muster.api.volume;

import org.jspecify.annotations.NullMarked;
