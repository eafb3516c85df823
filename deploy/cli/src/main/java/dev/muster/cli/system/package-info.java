/**
 * {@code muster system …}, {@code muster info} and {@code muster version}: commands about the daemon, not about the
 * cluster's objects.
 */
@NullMarked
package dev.muster.cli.system;

import org.jspecify.annotations.NullMarked;
