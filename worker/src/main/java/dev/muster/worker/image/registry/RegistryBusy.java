package dev.muster.worker.image.registry;

import dev.muster.dial.ServerResponse;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** A registry, or its token service, asks for a pause in requests. */
final class RegistryBusy extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Optional<Duration> retryAfter;

    /** @param retryAfter the length of the pause, if the registry gave one */
    RegistryBusy(String reason, Optional<Duration> retryAfter) {
        super(reason);
        this.retryAfter = retryAfter;
    }

    Optional<Duration> retryAfter() {
        return retryAfter;
    }

    /** Throws if the response asks for a pause. */
    static void check(ServerResponse response) throws RegistryBusy {
        Optional<Duration> retryAfter = retryAfter(response.headers());
        if (response.statusCode() == 429 || (response.statusCode() == 503 && retryAfter.isPresent())) {
            throw new RegistryBusy("too many requests (" + RegistryRefusal.reason(response) + ")", retryAfter);
        }
    }

    /** Seconds, or a date, which is relative to the response's own date (RFC 9110, 10.2.3). */
    private static Optional<Duration> retryAfter(HttpHeaders headers) {
        String text = headers.firstValue("Retry-After").orElse("").strip();
        if (text.matches("\\d{1,9}")) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
        }
        try {
            DateTimeFormatter form = DateTimeFormatter.RFC_1123_DATE_TIME;
            Instant now = form.parse(headers.firstValue("Date").orElse(""), Instant::from);
            return Optional.of(Duration.between(now, form.parse(text, Instant::from)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
