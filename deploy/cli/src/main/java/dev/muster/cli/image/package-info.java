/**
 * Commands about the images of the node that the daemon runs on, over its Docker-compatible routes: {@code muster
 * image} and the short forms such as {@code muster pull}. Start with {@code ImageCommands}.
 */
@NullMarked
package dev.muster.cli.image;

import org.jspecify.annotations.NullMarked;
