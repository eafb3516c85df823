/**
 * The data that pages show, as records that are pure functions of the cluster's state. No stored object leaves this
 * package, so no secret can leak.
 */
@NullMarked
package dev.muster.manager.dashboard.view;

import org.jspecify.annotations.NullMarked;
