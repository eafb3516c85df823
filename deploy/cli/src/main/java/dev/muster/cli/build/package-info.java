/**
 * Builds images with a builder of this machine, and brings them to the cluster or a registry. Start with {@code
 * BuildCommand} for {@code muster build}, and {@code StackBuild} for {@code stack deploy --build}.
 */
@NullMarked
package dev.muster.cli.build;

import org.jspecify.annotations.NullMarked;
