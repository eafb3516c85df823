/** Makes the man pages, from the same tables as the help: {@link dev.muster.packaging.manual.ManualMain}. */
@NullMarked
package dev.muster.packaging.manual;

import org.jspecify.annotations.NullMarked;
