/**
 * The settings that a service has as labels with the prefix {@code muster.}, which pass through every Docker client.
 * Pure functions from labels to values; a wrong value throws {@link dev.muster.api.SyntaxFailure}. Start at
 * {@link dev.muster.api.label.RouteLabels}. Depends on {@code grammar} and {@code schema}.
 */
@NullMarked
package dev.muster.api.label;

import org.jspecify.annotations.NullMarked;
