/**
 * The calls for the cluster's logins to registries.
 *
 * <p>May depend on {@code control.request}, {@code state}, {@code write} and {@code registry}. Start reading at
 * {@code RegistryLogins}.
 */
@NullMarked
package dev.muster.manager.control.registry;

import org.jspecify.annotations.NullMarked;
