/**
 * The leader's connections with the nodes: assignments and reports ({@code dispatcher}), calls to a node ({@code
 * channel}), the logs of containers ({@code logs}), and resource usage ({@code usage}).
 */
@NullMarked
package dev.muster.manager.node;

import org.jspecify.annotations.NullMarked;
