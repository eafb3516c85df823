/**
 * Credentials for the registries that the user has logged in to: {@link dev.muster.cli.auth.RegistryCredentials} reads
 * docker's config.json and asks its credential helpers, {@link dev.muster.cli.auth.LoginCommands} stores and removes
 * credentials. {@link dev.muster.cli.auth.RegistryCommands} gives logins to the cluster instead.
 */
@NullMarked
package dev.muster.cli.auth;

import org.jspecify.annotations.NullMarked;
