package dev.muster.worker.log.ship;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.log.LogTarget;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Syslog messages with the headers that Docker writes. Empty lines are left out. */
final class SyslogFormat implements LineFormat {

    /** RFC 5424, section 6: strict servers drop a message with longer fields, or with other than visible ASCII in them. */
    private static final int MAX_APP_NAME = 48;

    private static final int MAX_MESSAGE_ID = 32;

    private final int facility;
    private final DateTimeFormatter times;
    private final String sender;

    /** RFC 5425: over TLS each message begins with its length. */
    private final boolean counted;

    private Instant lastTime = Instant.MIN;
    private String lastStamp = "";

    SyslogFormat(LogTarget.Syslog format, boolean tls, LogOrigin origin) {
        boolean modern = format.header().startsWith("rfc5424");
        var time = switch (format.header()) {
            case "rfc5424" -> "'1 'uuuu-MM-dd'T'HH:mm:ssXXX";
            case "rfc5424micro" -> "'1 'uuuu-MM-dd'T'HH:mm:ss.SSSSSSXXX";
            default -> "MMM ppd HH:mm:ss";
        };
        var host = format.header().equals("local") ? " " : " " + origin.hostname() + " ";
        var tag = origin.tag().replaceAll(modern ? "[^!-~]" : "\\p{Cntrl}", "_");
        long pid = ProcessHandle.current().pid();
        this.facility = format.facility();
        this.times = DateTimeFormatter.ofPattern(time, Locale.US).withZone(ZoneId.systemDefault());
        this.sender = host
                + (modern
                        ? cut(tag, MAX_APP_NAME) + " " + pid + " " + cut(tag, MAX_MESSAGE_ID) + " - "
                        : tag + "[" + pid + "]: ");
        this.counted = modern && tls;
    }

    private static String cut(String field, int maxLength) {
        return field.isEmpty() ? "-" : field.substring(0, Math.min(field.length(), maxLength));
    }

    @Override
    public Batch of(List<ShippedLine> lines) {
        return new Batch(
                lines.stream()
                        .filter(line -> !line.bytes().isEmpty())
                        .map(this::message)
                        .toList(),
                "");
    }

    private byte[] message(ShippedLine line) {
        byte[] header = ("<" + (facility * 8 + line.severity()) + ">" + stamp(line.time()) + sender).getBytes(UTF_8);
        int length = header.length + line.bytes().size() + 1;
        var message = new ByteArrayOutputStream(length);
        if (counted) {
            message.writeBytes((length + " ").getBytes(UTF_8));
        }
        message.writeBytes(header);
        message.writeBytes(line.bytes().toByteArray());
        message.write('\n');
        return message.toByteArray();
    }

    /** Consecutive lines usually have the same time. */
    private String stamp(Instant time) {
        if (!time.equals(lastTime)) {
            lastStamp = times.format(time);
            lastTime = time;
        }
        return lastStamp;
    }
}
