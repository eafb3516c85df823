/** The settings of a node's networks, which all their parts read: {@link OverlayConfig}. */
@NullMarked
package dev.muster.net.config;

import org.jspecify.annotations.NullMarked;
