/**
 * The cluster's settings with defaults filled in, in one place for all code that acts on them. May depend on
 * {@code dev.muster.api} only. Pure. Start reading at {@link dev.muster.manager.state.settings.ClusterSettings}.
 */
@NullMarked
package dev.muster.manager.state.settings;

import org.jspecify.annotations.NullMarked;
