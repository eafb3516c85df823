/**
 * Who is who: the certificates of nodes ({@code ca}), the CA that signs them ({@code trust}), the calls that a node
 * may make ({@code access}), and the passwords of users ({@code login}). The roles of users are checked in {@code
 * control.gate}.
 */
@NullMarked
package dev.muster.manager.security;

import org.jspecify.annotations.NullMarked;
