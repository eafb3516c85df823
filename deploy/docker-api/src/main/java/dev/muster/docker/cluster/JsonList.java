package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.http.Exchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * Answers with a JSON array whose elements are made and sent one at a time, so the JSON of a long list is never in
 * memory as a whole. A short list is sent in one piece, with its length.
 */
final class JsonList {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TYPE = "application/json";
    private static final int PART_BYTES = 48 * 1024;

    private JsonList() {}

    /** If an element cannot be made, the response stays incomplete. */
    static void send(Exchange exchange, Stream<Json> elements) throws IOException {
        var part = new ByteArrayOutputStream();
        var provider = JSON.getSerializerProviderInstance();
        OutputStream out = null;
        try (var json = JSON.createGenerator(part)) {
            json.writeStartArray();
            for (Iterator<Json> each = elements.iterator(); each.hasNext(); ) {
                each.next().node().serialize(json, provider);
                if (part.size() >= PART_BYTES) {
                    out = out == null ? exchange.stream(200, TYPE) : out;
                    part.writeTo(out);
                    part.reset();
                }
            }
            json.writeEndArray();
        }
        if (out == null) {
            exchange.respond(200, TYPE, part.toByteArray());
        } else {
            part.writeTo(out);
            out.close();
        }
    }
}
