/**
 * Answers what is wrong in the cluster, and dismisses problems.
 *
 * <p>May depend on health, and on the parts that all requests share.
 */
@NullMarked
package dev.muster.manager.control.status;

import org.jspecify.annotations.NullMarked;
