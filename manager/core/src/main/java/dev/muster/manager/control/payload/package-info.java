/**
 * The calls for secrets and configs, and their versions.
 *
 * <p>Start reading at {@code PayloadCalls}, then {@code PayloadVersions}.
 */
@NullMarked
package dev.muster.manager.control.payload;

import org.jspecify.annotations.NullMarked;
