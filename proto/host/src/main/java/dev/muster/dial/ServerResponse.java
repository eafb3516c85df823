package dev.muster.dial;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpHeaders;

/**
 * What a server has answered to a request of {@link HttpDialer}.
 *
 * @param method that of the request
 * @param uri that of the request
 * @param body any thread may close it, which reads nothing more and ends a blocked read
 */
public record ServerResponse(String method, URI uri, int statusCode, HttpHeaders headers, InputStream body) {
    ServerResponse withBody(InputStream other) {
        return new ServerResponse(method, uri, statusCode, headers, other);
    }
}
