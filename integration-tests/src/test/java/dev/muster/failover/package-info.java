/** Services with the label {@code muster.failover}, whose hosts and links fail. Start with {@code GuardedStack}. */
@NullMarked
package dev.muster.failover;

import org.jspecify.annotations.NullMarked;
