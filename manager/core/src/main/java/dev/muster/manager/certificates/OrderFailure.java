package dev.muster.manager.certificates;

import dev.muster.api.AuditText;
import dev.muster.api.ShownText;
import java.time.Instant;

/** Why an attempt brought no certificate. The message is one short line for users. */
final class OrderFailure extends RuntimeException {
    enum Kind {
        /** The authority has not counted it, and the order may go on. */
        TEMPORARY,
        /** The authority did not find the answer to its challenge. The order is over. */
        CHALLENGE,
        /** The order is over for another reason. */
        REFUSED
    }

    private final Kind kind;
    private final Instant retryAfter;

    OrderFailure(Kind kind, String message) {
        this(kind, message, Instant.EPOCH);
    }

    OrderFailure(Kind kind, String message, Instant retryAfter) {
        super(AuditText.shortened(ShownText.line(message.strip().replaceAll("\\s+", " "))));
        this.kind = kind;
        this.retryAfter = retryAfter;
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
