/**
 * How one spec differs from another, field by field, in the words of stack files: for the preview of a deploy, and for
 * comparing versions of a service.
 *
 * <p>May depend on {@code dev.muster.api} and the grammar of stack files. Pure. Start reading at
 * {@link dev.muster.manager.text.difference.Differences}.
 */
@NullMarked
package dev.muster.manager.text.difference;

import org.jspecify.annotations.NullMarked;
