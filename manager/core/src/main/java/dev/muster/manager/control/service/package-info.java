/**
 * The calls for services and tasks, and the checks of a spec against the cluster.
 *
 * <p>May depend on {@code control.request}, {@code control.network}, {@code state}, {@code settings},
 * {@code placement}, {@code revision}, {@code dependency}, {@code difference}, and the rules and templates below
 * {@code dev.muster.api}. Start reading at {@code Services}.
 */
@NullMarked
package dev.muster.manager.control.service;

import org.jspecify.annotations.NullMarked;
