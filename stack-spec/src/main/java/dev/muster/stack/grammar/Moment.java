package dev.muster.stack.grammar;

import dev.muster.api.text.SyntaxFailure;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** A time as users write it: a duration before now, seconds since 1970, or RFC 3339 with the finer parts optional. */
public final class Moment {
    private Moment() {}

    public static Instant parse(String text, Instant now) {
        if (text.matches("[0-9]{1,12}(\\.[0-9]{1,9})?")) {
            var seconds = new BigDecimal(text);
            return Instant.ofEpochSecond(
                    seconds.longValue(),
                    seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
        }
        try {
            return now.minus(GoDuration.parse(text));
        } catch (SyntaxFailure _) {
            return date(text);
        }
    }

    private static Instant date(String text) {
        try {
            if (text.length() <= 10) {
                return LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
            }
            boolean zoned = text.endsWith("Z") || text.matches(".*[+-][0-9]{2}:[0-9]{2}");
            return zoned
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException _) {
            throw new SyntaxFailure(
                    "\"" + text + "\": expected a duration such as 42m, or a time such as 2006-01-02T15:04:05Z");
        }
    }
}
