/**
 * The cluster's logins to registries: how one is checked and renewed ({@link dev.muster.manager.registry.LoginCheck}),
 * and when the leader does so ({@link dev.muster.manager.registry.LoginSchedule}). Only checks are written to the state,
 * never pulls. {@link dev.muster.manager.registry.Signatures} asks the same registries for signatures.
 *
 * <p>May depend on {@code state}, {@code loop} and {@code dev.muster.api}. Start reading at
 * {@link dev.muster.manager.registry.LoginRenewer}.
 */
@NullMarked
package dev.muster.manager.registry;

import org.jspecify.annotations.NullMarked;
