package dev.muster.api.log;

import dev.muster.api.Durations;
import dev.muster.api.text.LetterCase;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the values of a log driver's options, and records which options were read. Throws
 * {@link IllegalArgumentException}.
 */
final class LogOptionValues {

    /** As in Docker, units are decimal even if they are written as binary units. */
    private static final Pattern SIZE =
            Pattern.compile("(\\d{1,9}(?:\\.\\d{0,9})?|\\.\\d{1,9})\\s*(?:([kmgt])(?:i?b)?|b)?");

    private static final Pattern HOST_AND_PORT =
            Pattern.compile("([\\w.-]*|\\[[\\p{XDigit}:.]+])(?::([1-9]\\d{0,4}))?/?");
    private static final String UNITS = "kmgt";
    private static final int UNIT = 1000;
    private static final int LAST_PORT = 65535;

    private final Map<String, String> given;
    private final Set<String> known = new TreeSet<>();

    LogOptionValues(Map<String, String> given) {
        this.given = given;
    }

    String text(String option, String usual) {
        known.add(option);
        return given.getOrDefault(option, usual);
    }

    /** The first word is the default. */
    String word(String option, String... words) {
        var value = text(option, words[0]).strip();
        require(List.of(words).contains(value), option, String.join(" or ", words));
        return value;
    }

    boolean flag(String option, boolean usual) {
        var value = text(option, Boolean.toString(usual)).strip();
        require(value.matches("(?i)[01tf]|true|false"), option, "true or false");
        return value.matches("(?i)[1t].*");
    }

    long number(String option, long usual, long least, long maximum) {
        var value = text(option, Long.toString(usual)).strip();
        require(
                value.matches("-?\\d{1,18}") && Long.parseLong(value) >= least && Long.parseLong(value) <= maximum,
                option,
                "a number from " + least + " to " + maximum);
        return Long.parseLong(value);
    }

    long size(String option, String usual) {
        var size = SIZE.matcher(LetterCase.lower(text(option, usual).strip()));
        require(size.matches(), option, "a size such as 500k, 10m or 1.5g");
        int thousands = size.group(2) == null ? 0 : UNITS.indexOf(size.group(2)) + 1;
        return new BigDecimal(size.group(1))
                .multiply(BigDecimal.valueOf(UNIT).pow(thousands))
                .min(BigDecimal.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    /** Zero means the default. */
    Duration time(String option, Duration usual) {
        var time = Durations.parse(text(option, "0").strip()).filter(value -> value.toDays() == 0);
        require(time.isPresent(), option, "a duration below 24h, such as 500ms or 1m30s");
        return time.filter(Duration::isPositive).orElse(usual);
    }

    /** Reads an option that lists names, together with the related option that has a regular expression. */
    KeySelection keys(String option) {
        var expression = text(option + "-regex", "");
        try {
            Pattern.compile(expression);
        } catch (PatternSyntaxException _) {
            require(false, option + "-regex", "a regular expression");
        }
        return new KeySelection(
                Stream.of(text(option, "").split(",", -1))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList(),
                expression);
    }

    /**
     * Reads a server's address.
     *
     * @param schemes the schemes of the driver, including the empty one if the scheme is optional
     * @param usualPort the default port; 0 if the port must be given
     */
    LogTarget.Address address(String option, String usual, Map<String, LogTarget.Transport> schemes, int usualPort) {
        var value = text(option, usual).strip();
        var parts = value.contains("://") ? value.split("://", 2) : new String[] {"", value};
        var expected = "an address such as tcp://HOST:PORT, with the scheme "
                + schemes.keySet().stream()
                        .filter(name -> !name.isEmpty())
                        .sorted()
                        .collect(Collectors.joining(" or "));
        require(schemes.containsKey(parts[0]), option, expected);
        var transport = Objects.requireNonNull(schemes.get(parts[0]));
        if (parts[0].startsWith("unix")) {
            require(parts[1].matches("/\\P{Cntrl}{1,106}"), option, "a socket such as unix:///run/log.sock");
            return new LogTarget.Address(transport, parts[1], 0);
        }
        var place = HOST_AND_PORT.matcher(parts[1]);
        require(place.matches(), option, expected);
        int port = place.group(2) == null ? usualPort : Integer.parseInt(place.group(2));
        require(port > 0 && port <= LAST_PORT, option, expected);
        return new LogTarget.Address(transport, place.group(1).isEmpty() ? "127.0.0.1" : place.group(1), port);
    }

    void require(boolean fine, String option, String expected) {
        if (!fine) {
            throw new IllegalArgumentException(
                    "log option " + option + " '" + text(option, "") + "' must be " + expected);
        }
    }

    /** Refuses unknown options. Call it after all options of the driver have been read. */
    void refuseOthers(String driver) {
        for (var option : new TreeSet<>(given.keySet())) {
            if (!known.contains(option)) {
                throw new IllegalArgumentException("unknown log opt '" + option + "' for " + driver
                        + " log driver: valid options are " + String.join(", ", known));
            }
        }
    }
}
