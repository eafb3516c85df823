/** How the parts of a node's networks fail, report it, and are repaired. Start at {@link RepairLoop}. */
@NullMarked
package dev.muster.net.repair;

import org.jspecify.annotations.NullMarked;
