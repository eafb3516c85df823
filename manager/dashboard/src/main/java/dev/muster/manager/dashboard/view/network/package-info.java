/** The pages of networks and of routes: {@link NetworksView} and {@link RoutesView}. */
@NullMarked
package dev.muster.manager.dashboard.view.network;

import org.jspecify.annotations.NullMarked;
