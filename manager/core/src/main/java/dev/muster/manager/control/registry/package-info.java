/**
 * The calls for the cluster's logins to registries, and for its trust rules.
 *
 * <p>May depend on {@code control.request}, {@code state}, {@code write} and {@code registry}. Start reading at
 * {@code RegistryLogins}.
 */
@NullMarked
package dev.muster.manager.control.registry;

import org.jspecify.annotations.NullMarked;
