/**
 * Tar archives as streams, which is how files travel between users and containers. Reads what Docker's clients and GNU tar write
 * (POSIX.1-2001 with pax headers, GNU's long names) and writes pax. Depends on the JDK only. Start reading at
 * {@link dev.muster.tar.TarEntry}.
 */
@NullMarked
package dev.muster.tar;

import org.jspecify.annotations.NullMarked;
