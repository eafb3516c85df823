/**
 * Reads and shows text that users or other programs wrote. Pure, and depends only on the JDK and Commons IO.
 * Start reading at {@link dev.muster.api.text.ShownText}.
 */
@NullMarked
package dev.muster.api.text;

import org.jspecify.annotations.NullMarked;
