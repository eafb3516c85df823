/**
 * How a cluster goes from one release to the next. May depend on {@code state} and {@code loop}.
 */
@NullMarked
package dev.muster.manager.upgrade;

import org.jspecify.annotations.NullMarked;
