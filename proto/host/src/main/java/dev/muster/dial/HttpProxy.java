package dev.muster.dial;

import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The proxy through which a request goes.
 *
 * @param login "user:password", or empty
 */
public record HttpProxy(InetSocketAddress address, String login) {
    /** Adds the login to a request. The client sends it to the proxy only. */
    void authorize(HttpRequest.Builder request) {
        if (!login.isEmpty()) {
            request.setHeader(
                    "Proxy-Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Without the password. */
    @Override
    public String toString() {
        return address.getHostString() + ":" + address.getPort();
    }
}
