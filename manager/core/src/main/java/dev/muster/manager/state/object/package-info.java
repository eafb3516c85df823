/**
 * The keys and the common properties of stored objects. Pure, and may depend on {@code dev.muster.api} and the
 * collections. Start reading at {@link dev.muster.manager.state.object.StoredObjects}.
 */
@NullMarked
package dev.muster.manager.state.object;

import org.jspecify.annotations.NullMarked;
