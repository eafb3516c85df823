/** The list of nodes, a node's page, and the effects of losing a node. Start at {@link NodeView}. */
@NullMarked
package dev.muster.manager.dashboard.view.node;

import org.jspecify.annotations.NullMarked;
