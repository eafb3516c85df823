package dev.muster.worker.log;

import dev.muster.api.LogStream;
import dev.muster.worker.log.ship.ShippedLine;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Marks the parts of long lines as Docker does, so that servers can join them. One thread. */
final class LineParts {

    private final String containerId;
    private final Map<LogStream, ShippedLine.Part> unfinished = new EnumMap<>(LogStream.class);

    LineParts(String containerId) {
        this.containerId = containerId;
    }

    ShippedLine next(LogLine line) {
        var bytes = line.bytes();
        boolean newline = !bytes.isEmpty() && bytes.byteAt(bytes.size() - 1) == '\n';
        boolean last = !line.isContinued();
        var part = Optional.ofNullable(unfinished.remove(line.stream()))
                .map(before -> new ShippedLine.Part(before.id(), before.ordinal() + 1, last))
                .or(() -> last
                        ? Optional.empty()
                        : Optional.of(new ShippedLine.Part(containerId + Long.toHexString(line.position()), 1, false)));
        if (!last) {
            unfinished.put(line.stream(), part.orElseThrow());
        }
        return new ShippedLine(
                line.time(),
                line.stream() == LogStream.LOG_STDERR,
                newline ? bytes.substring(0, bytes.size() - 1) : bytes,
                part);
    }
}
