/**
 * The settings that are labels with the prefix {@code muster.}, which pass through every Docker client. Each is
 * declared once, as a {@link dev.muster.api.label.Label} with its type, options, defaults and help. Parsing, checks,
 * suggestions, flags and the manual's table derive from that. Pure.
 *
 * <p>Start reading at {@link dev.muster.api.label.Labels}, then at {@link dev.muster.api.label.PlacementLabels}.
 */
@NullMarked
package dev.muster.api.label;

import org.jspecify.annotations.NullMarked;
