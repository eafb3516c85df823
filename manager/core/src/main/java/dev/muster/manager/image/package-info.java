/**
 * The managers' part in images: logins and signatures at registries ({@code registry}), the files of shared images
 * ({@code shared}), and the leader's work for both ({@code loop}).
 */
@NullMarked
package dev.muster.manager.image;

import org.jspecify.annotations.NullMarked;
