/**
 * Tar archives, in which files, images and contexts travel. {@link dev.muster.tar.TarReader} and
 * {@link dev.muster.tar.TarWriter} work on streams; {@link dev.muster.tar.TarFile} finds the files of a stored archive in
 * any order. Reads what Docker's clients and GNU tar write (ustar, pax headers, GNU's long names), also from untrusted
 * sources. Depends on Commons Compress and {@code host}; see {@code proto/docs/tar.md}. Start reading at
 * {@link dev.muster.tar.TarEntry}.
 */
@NullMarked
package dev.muster.tar;

import org.jspecify.annotations.NullMarked;
