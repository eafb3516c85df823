/** The editor of stack files, and the preview of a deploy. Start at {@link DeployView}. */
@NullMarked
package dev.muster.manager.dashboard.view.deploy;

import org.jspecify.annotations.NullMarked;
