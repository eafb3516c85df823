/**
 * {@code muster client …}: the clients that may use the API over TCP. {@link dev.muster.cli.client.ClientCommands}
 * lists the commands, {@link dev.muster.cli.client.CertificateFiles} writes the files that a client needs.
 */
@NullMarked
package dev.muster.cli.client;

import org.jspecify.annotations.NullMarked;
