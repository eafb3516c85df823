/**
 * Writes what a package says about its contents: the SBOM and the third-party notices. Start reading at
 * {@link dev.muster.packaging.contents.ContentsMain}.
 */
@NullMarked
package dev.muster.packaging.contents;

import org.jspecify.annotations.NullMarked;
