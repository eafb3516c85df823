/**
 * The cluster's logins to registries: how one is checked and renewed ({@link dev.muster.manager.image.registry.LoginCheck}),
 * and when the leader does so ({@link dev.muster.manager.image.registry.LoginSchedule}). Only checks are written to the state,
 * never pulls. {@link dev.muster.manager.image.registry.Signatures} asks the same registries for signatures.
 *
 * <p>May depend on {@code state}, {@code loop} and {@code dev.muster.api}. Start reading at
 * {@link dev.muster.manager.image.registry.LoginRenewer}.
 */
@NullMarked
package dev.muster.manager.image.registry;

import org.jspecify.annotations.NullMarked;
