package dev.muster.http;

import dev.muster.rpc.UserRole;

/**
 * The user who makes a request, as identified by a listener's {@link Access}.
 *
 * @param name the name of a user or of a client certificate
 * @param address where the request comes from; empty on a unix socket
 */
public record HttpCaller(String name, UserRole role, String address) {
    /** The caller on a host's local socket. */
    public static final HttpCaller ROOT = new HttpCaller("root", UserRole.ADMIN, "");
}
