/**
 * Formats sizes, times and lists as English text. Pure.
 *
 * <p>Depends only on the API.
 */
@NullMarked
package dev.muster.manager.text;

import org.jspecify.annotations.NullMarked;
