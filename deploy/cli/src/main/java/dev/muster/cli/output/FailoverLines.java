package dev.muster.cli.output;

import dev.muster.api.FailoverStatus;
import dev.muster.api.text.ShownText;
import java.util.List;
import java.util.stream.Stream;

/** Lays out whether a slot would fail over. Pure. */
public final class FailoverLines {
    private static final String INDENT = "         ";

    private FailoverLines() {}

    /** Sentences, without the past. */
    public static String outlook(FailoverStatus status) {
        return (status.getService() + " " + status.getText() + ". " + status.getObstacle()).strip();
    }

    public static List<String> of(FailoverStatus status, List<String> past) {
        return Stream.concat(
                        Stream.of("FAILOVER " + outlook(status)), past.stream().map(line -> INDENT + line))
                .map(ShownText::line)
                .toList();
    }
}
