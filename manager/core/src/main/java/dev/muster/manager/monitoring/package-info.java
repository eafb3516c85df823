/**
 * How the cluster is doing. {@code health} decides what is wrong, {@code metrics} and {@code notify} report it, and
 * {@code loop} has the leader's work for deploy results and notifications.
 */
@NullMarked
package dev.muster.manager.monitoring;

import org.jspecify.annotations.NullMarked;
