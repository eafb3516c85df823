/**
 * The indexes that a state keeps beside its objects, so that no loop has to read all of them. They are immutable, and
 * do not know the state itself. Start reading at {@link dev.muster.manager.state.index.StateIndexes}.
 */
@NullMarked
package dev.muster.manager.state.index;

import org.jspecify.annotations.NullMarked;
