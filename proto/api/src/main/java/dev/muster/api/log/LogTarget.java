package dev.muster.api.log;

import dev.muster.api.text.LetterCase;
import java.time.Duration;

/**
 * The server that a log driver sends lines to.
 *
 * @param keepsSent if false, files are deleted when their lines have been delivered
 * @param maxWaitingBytes how much of the local log is sent after an outage of the server
 */
public record LogTarget(
        Address address, Format format, Tls tls, Timing timing, boolean keepsSent, long maxWaitingBytes) {

    /** How a server is reached. */
    public enum Transport {
        UDP,
        TCP,
        TLS,
        UNIX,
        UNIXGRAM
    }

    /** A host and a port, or the path of a socket and 0. */
    public record Address(Transport transport, String place, int port) {
        @Override
        public String toString() {
            return LetterCase.lower(transport.name()) + "://" + place + (port == 0 ? "" : ":" + port);
        }
    }

    /** Paths of PEM files on the node; each may be empty. */
    public record Tls(String authority, String certificate, String key, boolean skipVerify) {
        static final Tls USUAL = new Tls("", "", "", false);
    }

    /**
     * Timeouts and retry intervals.
     *
     * @param firstRetry the first delay after a failure; it doubles with each retry
     * @param connection the time after which a new connection is made; zero: never
     */
    public record Timing(Duration firstRetry, Duration write, Duration answer, Duration connection) {
        static final Timing USUAL =
                new Timing(Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMinutes(1), Duration.ZERO);
    }

    /** The format that the server expects. */
    public sealed interface Format {}

    /** The header is local, rfc3164, rfc5424 or rfc5424micro. */
    public record Syslog(int facility, String header) implements Format {}

    /** Fluentd's forward protocol. */
    public record Fluentd(boolean subSecond, boolean acknowledged) implements Format {}

    /** The compression is gzip, zlib or none. */
    public record Gelf(String compression, int level) implements Format {}

    /** The journal's native protocol. */
    public record Journald() implements Format {}
}
