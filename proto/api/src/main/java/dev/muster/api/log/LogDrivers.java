package dev.muster.api.log;

import dev.muster.api.log.LogSettings.Rotation;
import dev.muster.api.log.LogTarget.Address;
import dev.muster.api.log.LogTarget.Timing;
import dev.muster.api.log.LogTarget.Tls;
import dev.muster.api.log.LogTarget.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of each log driver, as Docker names them. Some are only validated and have no effect, because no
 * container waits for its log and no driver gives up. Pure.
 */
final class LogDrivers {

    /** The syslog facilities, indexed by their numbers. */
    private static final List<String> FACILITIES = List.of(
            "kern user mail daemon auth syslog lpr news uucp cron authpriv ftp ntp audit alert clock local0 local1 local2 local3 local4 local5 local6 local7"
                    .split(" ", -1));

    private static final int MAX_FILES = 1000;
    private static final int SYSLOG_PORT = 514;
    private static final int FLUENTD_PORT = 24224;

    private final LogOptionValues options;

    private LogDrivers(LogOptionValues options) {
        this.options = options;
    }

    /** Parses the options of a driver. Throws {@link IllegalArgumentException}, which says what is wrong. */
    static LogSettings read(String driver, Map<String, String> given) {
        if (driver.equals("none")) {
            return new LogSettings.Discarded();
        }
        var options = new LogOptionValues(given);
        var settings = new LogDrivers(options).kept(driver);
        options.refuseOthers(driver);
        return settings;
    }

    private LogSettings kept(String driver) {
        Optional<LogTarget> target = switch (driver) {
            case "json-file", "local" -> Optional.empty();
            case "syslog" -> Optional.of(syslog());
            case "fluentd" -> Optional.of(fluentd());
            case "gelf" -> Optional.of(gelf());
            case "journald" ->
                Optional.of(target(
                        new Address(Transport.UNIXGRAM, "/run/systemd/journal/socket", 0),
                        new LogTarget.Journald(),
                        Tls.USUAL,
                        Timing.USUAL));
            default ->
                throw new IllegalArgumentException("log driver \"" + driver + "\" is not supported: use "
                        + String.join(", ", LogSettings.DRIVERS));
        };
        options.word("mode", "blocking", "non-blocking");
        maxWaitingBytes();
        var rotation = driver.equals("json-file")
                ? rotation("", "10m", 3, false)
                : rotation(target.isPresent() ? "cache-" : "", "20m", 5, true);
        return new LogSettings.InFiles(
                rotation, options.keys("labels"), options.keys("env"), options.text("tag", ""), target);
    }

    private Rotation rotation(String prefix, String size, int files, boolean compress) {
        return new Rotation(
                options.size(prefix + "max-size", size),
                (int) options.number(prefix + "max-file", files, 1, MAX_FILES),
                options.flag(prefix + "compress", compress));
    }

    private long maxWaitingBytes() {
        return options.size("max-buffer-size", "1000t");
    }

    private LogTarget target(Address address, LogTarget.Format format, Tls tls, Timing timing) {
        return new LogTarget(address, format, tls, timing, !options.flag("cache-disabled", false), maxWaitingBytes());
    }

    private LogTarget syslog() {
        var schemes = Map.of(
                "udp",
                Transport.UDP,
                "tcp",
                Transport.TCP,
                "tcp+tls",
                Transport.TLS,
                "unix",
                Transport.UNIX,
                "unixgram",
                Transport.UNIXGRAM);
        var address = options.address("syslog-address", "unixgram:///dev/log", schemes, SYSLOG_PORT);
        var named = options.text("syslog-facility", "daemon").strip();
        int facility = named.matches("1?\\d|2[0-3]") ? Integer.parseInt(named) : FACILITIES.indexOf(named);
        options.require(facility >= 0, "syslog-facility", "a name such as daemon or local0, or a number from 0 to 23");
        var tls = new Tls(
                options.text("syslog-tls-ca-cert", ""),
                options.text("syslog-tls-cert", ""),
                options.text("syslog-tls-key", ""),
                options.flag("syslog-tls-skip-verify", false));
        options.require(
                tls.certificate().isEmpty() == tls.key().isEmpty(),
                "syslog-tls-key",
                "set together with syslog-tls-cert");
        options.require(
                tls.equals(Tls.USUAL) || address.transport() == Transport.TLS,
                "syslog-address",
                "tcp+tls://HOST:PORT when TLS options are set");
        var header = options.word("syslog-format", "local", "rfc3164", "rfc5424", "rfc5424micro");
        return target(address, new LogTarget.Syslog(facility, header), tls, Timing.USUAL);
    }

    private LogTarget fluentd() {
        var schemes = Map.of("", Transport.TCP, "tcp", Transport.TCP, "tls", Transport.TLS, "unix", Transport.UNIX);
        options.flag("fluentd-async", true);
        options.flag("fluentd-async-connect", true);
        options.size("fluentd-buffer-limit", "1m");
        options.number("fluentd-max-retries", 0, 0, 0xffffffffL);
        return target(
                options.address("fluentd-address", "", schemes, FLUENTD_PORT),
                new LogTarget.Fluentd(
                        options.flag("fluentd-sub-second-precision", false),
                        options.flag("fluentd-request-ack", false)),
                Tls.USUAL,
                new Timing(
                        options.time("fluentd-retry-wait", Timing.USUAL.firstRetry()),
                        options.time("fluentd-write-timeout", Timing.USUAL.write()),
                        options.time("fluentd-read-timeout", Timing.USUAL.answer()),
                        options.time("fluentd-async-reconnect-interval", Duration.ZERO)));
    }

    private LogTarget gelf() {
        var address = options.address("gelf-address", "", Map.of("udp", Transport.UDP, "tcp", Transport.TCP), 0);
        if (address.transport() == Transport.UDP) {
            var format = new LogTarget.Gelf(options.word("gelf-compression-type", "gzip", "zlib", "none"), (int)
                    options.number("gelf-compression-level", 1, -1, 9));
            return target(address, format, Tls.USUAL, Timing.USUAL);
        }
        options.number("gelf-tcp-max-reconnect", 0, 0, Integer.MAX_VALUE);
        var delay = Duration.ofSeconds(Math.max(1, options.number("gelf-tcp-reconnect-delay", 1, 0, 3600)));
        return target(
                address,
                new LogTarget.Gelf("none", 0),
                Tls.USUAL,
                new Timing(delay, Timing.USUAL.write(), Timing.USUAL.answer(), Duration.ZERO));
    }
}
