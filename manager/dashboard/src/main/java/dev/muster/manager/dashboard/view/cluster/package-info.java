/** The pages about the whole cluster: {@link Overview} and {@link HealthView}. */
@NullMarked
package dev.muster.manager.dashboard.view.cluster;

import org.jspecify.annotations.NullMarked;
