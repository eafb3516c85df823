/**
 * The cluster's logins to registries, and how one is checked and renewed ({@link
 * dev.muster.manager.image.registry.LoginCheck}). Only checks are written to the state, never pulls. {@link
 * dev.muster.manager.image.registry.Signatures} asks the same registries for signatures.
 *
 * <p>May depend on {@code state}.
 */
@NullMarked
package dev.muster.manager.image.registry;

import org.jspecify.annotations.NullMarked;
