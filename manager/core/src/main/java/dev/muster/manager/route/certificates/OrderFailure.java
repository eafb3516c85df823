package dev.muster.manager.route.certificates;

import dev.muster.api.text.ShownText;
import java.time.Instant;

/** Why an attempt brought no certificate. The message is one line for users. */
final class OrderFailure extends RuntimeException {
    enum Kind {
        /** The authority has not counted it, and the order may go on. */
        TEMPORARY,
        /** The authority did not find the answer to its challenge. The order is over. */
        CHALLENGE,
        /** The order is over for another reason. */
        REFUSED
    }

    /** Room for an authority's text with a signed link, such as the one that ends the pause of a name. */
    private static final int MAX_LENGTH = 2000;

    private final Kind kind;
    private final Instant retryAfter;

    OrderFailure(Kind kind, String message) {
        this(kind, message, Instant.EPOCH);
    }

    OrderFailure(Kind kind, String message, Instant retryAfter) {
        super(line(message));
        this.kind = kind;
        this.retryAfter = retryAfter;
    }

    private static String line(String message) {
        var line = ShownText.line(message.strip().replaceAll("\\s+", " "));
        return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "…" : line;
    }

    Kind kind() {
        return kind;
    }

    Instant retryAfter() {
        return retryAfter;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
