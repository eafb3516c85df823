/**
 * The link on which guards ask for their tasks' leases, and witnesses answer. Start at {@link LeaseLink}. Uses {@code
 * host}, {@code link} and {@code plan}.
 */
@NullMarked
package dev.muster.net.lease;

import org.jspecify.annotations.NullMarked;
