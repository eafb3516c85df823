/**
 * The cluster's settings with defaults filled in, in one place for all code that acts on them. May depend on
 * {@code dev.muster.api} only. Pure. Start reading at {@link dev.muster.manager.settings.ClusterSettings}.
 */
@NullMarked
package dev.muster.manager.settings;

import org.jspecify.annotations.NullMarked;
