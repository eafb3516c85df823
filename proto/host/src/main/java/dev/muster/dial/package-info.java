/**
 * Connections to servers outside the cluster: registries, identity providers, log servers and local APIs.
 * {@link dev.muster.dial.HostAuthorities} decides which certificates are trusted, and
 * {@link dev.muster.dial.HttpDialer} is the HTTP client. It needs Apache HttpClient, which the command does not
 * have. The other classes depend on the JDK only.
 */
@NullMarked
package dev.muster.dial;

import org.jspecify.annotations.NullMarked;
