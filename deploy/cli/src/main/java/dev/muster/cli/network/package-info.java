/**
 * {@code muster network …}: {@link dev.muster.cli.network.NetworkCommands} lists the commands,
 * {@link dev.muster.cli.network.IpamFlags} assigns ranges, gateways and auxiliary addresses to their subnets.
 */
@NullMarked
package dev.muster.cli.network;

import org.jspecify.annotations.NullMarked;
