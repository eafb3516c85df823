/** {@code muster compose}: starts Docker Compose, which the user installs. May use {@code context} and {@code exec}. */
@NullMarked
package dev.muster.cli.compose;

import org.jspecify.annotations.NullMarked;
