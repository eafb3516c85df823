package dev.muster.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.muster.net.dns.DnsMessage;
import java.nio.ByteBuffer;

/** The queries of containers, and the answers of outside servers. Each character is a byte. */
final class DnsSubject {
    private DnsSubject() {}

    static Subject create() {
        return Subject.of(
                "dns",
                DnsSubject::accepts,
                "ab\1\0\0\1\0\0\0\0\0\0\3web\4shop\0\0\1\0\1",
                "ab\1\0\0\1\0\0\0\0\0\1\5tasks\2db\0\0\34\0\1\0\0\51\4\0\0\0\0\0\0\0");
    }

    private static boolean accepts(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        var parsed = DnsMessage.parse(ByteBuffer.wrap(bytes));
        if (parsed.isEmpty()) {
            return false;
        }
        var query = parsed.get();
        var answer = DnsMessage.empty(query, query.problem().orElse(0));
        if (query.problem().isEmpty() && !DnsMessage.answers(answer, query, query.id())) {
            throw new AssertionError("the answer does not belong to its query");
        }
        bytes[2] |= (byte) 0x80;
        var _ = DnsMessage.answers(ByteBuffer.wrap(bytes, 0, bytes.length - 1), query, query.id());
        return query.problem().isEmpty();
    }
}
