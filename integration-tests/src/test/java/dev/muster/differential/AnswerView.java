package dev.muster.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.UnixHttp.Answer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * An answer of Docker's API without the parts that differ from run to run: a line for its status and content type, then
 * one for each value, {@code Spec.Labels.tier "front"}. Lists at the top are sorted, since Docker Swarm gives them in
 * any order.
 */
final class AnswerView {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int FRAME_HEAD = 8;

    /** What stands for a value, by what the value looks like. The first that fits is taken, and may leave texts around it. */
    private enum Stand {
        PEM("(?s)-----BEGIN.*-----END [A-Z ]+-----\\n?"),
        TOKEN("SWMTKN-1-[0-9a-z-]+"),
        KEY("SWMKEY-1-[0-9A-Za-z+/]+"),
        DIGEST("sha256:[0-9a-f]{64}"),
        HEX("\\b[0-9a-f]{64}\\b"),
        ID("\\b(?=[a-z]*[0-9])[0-9a-z]{25}\\b"),
        TIME("\\b20\\d\\d-\\d\\d-\\d\\dT[0-9:.]+Z"),
        IP("\\b\\d+\\.\\d+\\.\\d+\\.\\d+\\b"),
        BYTES("[0-9A-Za-z+/]{60,}=*");

        private final Pattern looks;

        Stand(String looks) {
            this.looks = Pattern.compile(looks);
        }
    }

    /** Numbers that differ in each run, by field name. */
    private static final Pattern COUNTED =
            Pattern.compile("(.*\\.)?(Index|PID|NanoCPUs|MemoryBytes|time|timeNano|Pid)");

    private final UnaryOperator<String> names;

    /** @param names gives the texts of a swarm the names that scenarios have for its nodes and image */
    AnswerView(UnaryOperator<String> names) {
        this.names = names;
    }

    List<String> lines(Answer answer) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add((answer.status() + " " + answer.type()).strip());
        if (answer.type().endsWith("json")) {
            values(answer.body().toByteArray(), lines);
        } else if (answer.type().endsWith("multiplexed-stream")) {
            frames(answer.body().asReadOnlyByteBuffer(), lines);
        } else if (!answer.body().isEmpty()) {
            lines.add(text(answer.body().toStringUtf8()));
        }
        return lines;
    }

    private void values(byte[] body, List<String> lines) throws IOException {
        List<JsonNode> values = new ArrayList<>();
        try (var parser = JSON.createParser(body)) {
            for (JsonNode value = parser.readValueAsTree(); value != null; value = parser.readValueAsTree()) {
                values.add(value);
            }
        }
        if (values.size() != 1 || !values.getFirst().isArray()) {
            values.forEach(value -> flatten("", value, lines));
            return;
        }
        List<List<String>> elements = new ArrayList<>();
        for (JsonNode element : values.getFirst()) {
            List<String> own = new ArrayList<>();
            flatten("", element, own);
            elements.add(own);
        }
        elements.sort((one, other) -> String.join("\n", one).compareTo(String.join("\n", other)));
        lines.add(elements.size() + " in all");
        elements.forEach(lines::addAll);
    }

    private void flatten(String path, JsonNode value, List<String> lines) {
        if (value.isObject() && !value.isEmpty()) {
            var names = new TreeSet<String>();
            value.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> flatten(path.isEmpty() ? name : path + "." + name, value.get(name), lines));
        } else if (value.isArray() && !value.isEmpty()) {
            for (int i = 0; i < value.size(); i++) {
                flatten(path + "[" + i + "]", value.get(i), lines);
            }
        } else if (path.endsWith("Platform.Architecture") && value.asText().equals("aarch64")) {
            // The recordings are from amd64.
            lines.add(path + " \"x86_64\"");
        } else if (value.isTextual()) {
            lines.add((path + " " + JSON.valueToTree(text(value.asText()))).strip());
        } else if (value.isNumber() && COUNTED.matcher(path).matches()) {
            lines.add(path + " N");
        } else {
            lines.add((path + " " + value).strip());
        }
    }

    /** The format of a service's logs: frames of a stream's number, three zeros, a length, and that many bytes. */
    private void frames(ByteBuffer body, List<String> lines) {
        while (body.remaining() >= FRAME_HEAD) {
            int stream = body.get();
            byte[] text = new byte[body.position(body.position() + 3).getInt()];
            body.get(text);
            lines.add(stream + " " + text(new String(text, UTF_8)).strip());
        }
    }

    private String text(String text) {
        String plain = names.apply(text);
        for (Stand stand : Stand.values()) {
            plain = stand.looks.matcher(plain).replaceAll(stand.name());
        }
        return plain;
    }
}
