/**
 * The data that pages show, as records that are pure functions of the cluster's state. No stored object leaves this
 * package or those below it, so no secret can leak.
 *
 * This package has what all pages share; start at {@link PageModel}. Each subject has a package below it.
 */
@NullMarked
package dev.muster.manager.dashboard.view;

import org.jspecify.annotations.NullMarked;
