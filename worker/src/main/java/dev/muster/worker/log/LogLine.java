package dev.muster.worker.log;

import com.google.protobuf.ByteString;
import dev.muster.api.LogStream;
import java.time.Instant;
import java.util.Map;

/**
 * One line as a container wrote it.
 *
 * @param bytes with its newline, unless it is a part of a line over 16 KiB, or the end of what was written; not always
 *     text
 * @param attributes the attributes that the log's options add to each line
 * @param position the position in its log; later lines have greater positions
 * @param role its role in the search that found it
 */
public record LogLine(
        Instant time, LogStream stream, ByteString bytes, Map<String, String> attributes, long position, Role role) {

    /**
     * The role of a line in the search that found it.
     *
     * @param near whether it is a context line: not a match itself, but close to one
     * @param apart whether lines before it were left out
     */
    public record Role(boolean near, boolean apart) {
        /** The role of a line that was read without a search. */
        public static final Role NONE = new Role(false, false);
    }

    LogLine as(Role other) {
        return new LogLine(time, stream, bytes, attributes, position, other);
    }

    /** Whether this is a part of a long line, which the next line of the same stream continues. */
    public boolean isContinued() {
        return bytes.size() >= SpoolStream.LINE_LIMIT_BYTES && bytes.byteAt(bytes.size() - 1) != '\n';
    }

    /** The line as text. Invalid UTF-8 is replaced. */
    public String text() {
        return bytes.toStringUtf8();
    }
}
