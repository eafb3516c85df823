/**
 * Questions about a state that several loops and calls ask, one class for each subject. Pure. Start reading at
 * {@link dev.muster.manager.state.query.Counts}.
 */
@NullMarked
package dev.muster.manager.state.query;

import org.jspecify.annotations.NullMarked;
