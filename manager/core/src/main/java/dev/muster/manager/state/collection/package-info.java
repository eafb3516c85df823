/**
 * Sorted maps that never change, so that a new state shares most of its memory with the one before. Depends only on
 * the JDK. Start reading at {@link dev.muster.manager.state.collection.PersistentMap}.
 */
@NullMarked
package dev.muster.manager.state.collection;

import org.jspecify.annotations.NullMarked;
