/** Checks of a host: {@link Preflight} for its kernel and settings, {@link PortProbe} for its ports before a join. */
@NullMarked
package dev.muster.net.preflight;

import org.jspecify.annotations.NullMarked;
