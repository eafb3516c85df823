package dev.muster.node.metrics;

import dev.muster.api.text.FileText;
import dev.muster.http.Access;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;

/** Lets through every client that knows the token in a file. The file is read at each request, so that a new token needs no restart. Any thread. */
record TokenAccess(Path file) implements Access {
    private static final String BEARER = "Bearer ";

    /** @param file the token file; empty allows everybody */
    static Access of(Optional<Path> file) {
        if (file.isEmpty()) {
            return Access.ROOT;
        }
        var access = new TokenAccess(file.get());
        try {
            access.token();
        } catch (IOException e) {
            throw new IllegalArgumentException("--metrics-token-file " + file.get() + ": " + e.getMessage(), e);
        }
        return access;
    }

    private byte[] token() throws IOException {
        var token = FileText.decode(Files.readAllBytes(file)).strip();
        if (token.isEmpty()) {
            throw new IOException("the file has no token");
        }
        return token.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void let(Route route, Exchange exchange, Handler handler) throws IOException {
        var header = exchange.header("Authorization").orElse("");
        if (!header.startsWith(BEARER)
                || !MessageDigest.isEqual(
                        header.substring(BEARER.length()).strip().getBytes(StandardCharsets.UTF_8), expected())) {
            exchange.responseHeader("WWW-Authenticate", "Bearer");
            throw new HttpFailure(401, "the token of --metrics-token-file is needed: Authorization: Bearer TOKEN");
        }
        handler.handle(exchange);
    }

    private byte[] expected() {
        try {
            return token();
        } catch (IOException e) {
            throw new HttpFailure(503, "the token of --metrics-token-file cannot be read: " + e.getMessage());
        }
    }
}
