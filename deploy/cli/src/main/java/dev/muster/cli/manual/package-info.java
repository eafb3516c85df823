/**
 * Makes the manual pages, from the same tables as help: {@link dev.muster.cli.manual.ManualMain}. Only the build of the
 * package uses it.
 */
@NullMarked
package dev.muster.cli.manual;

import org.jspecify.annotations.NullMarked;
