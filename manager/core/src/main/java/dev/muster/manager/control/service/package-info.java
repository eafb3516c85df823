/**
 * The calls for services and tasks, and the checks of a spec against the cluster.
 *
 * <p>Start reading at {@code Services}.
 */
@NullMarked
package dev.muster.manager.control.service;

import org.jspecify.annotations.NullMarked;
