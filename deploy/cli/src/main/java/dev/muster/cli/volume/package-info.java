/**
 * The commands of {@code muster volume}: volumes of the node that the daemon runs on, over its Docker-compatible
 * routes. Start with {@code VolumeCommands}.
 */
@NullMarked
package dev.muster.cli.volume;

import org.jspecify.annotations.NullMarked;
