/**
 * The leader's work for images: it renews the logins to registries, and deletes shared images that are no longer used.
 */
@NullMarked
package dev.muster.manager.image.loop;

import org.jspecify.annotations.NullMarked;
