package dev.muster.manager.dashboard;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.ConsequenceLists;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The data that a page sends when a button is pressed: named texts, as JSON.
 *
 * @param accepted the names whose boxes in a plan are ticked. They are not among the fields, so ticking one outdates no plan.
 */
record Form(Map<String, String> fields, List<String> accepted) {
    private static final String ACCEPT = "accept.";
    private static final JsonMapper JSON = new JsonMapper();
    private static final TypeReference<Map<String, String>> FIELDS = new TypeReference<>() {};
    private static final int MAX_BYTES = 64 * 1024;

    Form(Map<String, String> fields) {
        this(fields, List.of());
    }

    /** The failure for an action that was refused because the object has changed since it was shown. */
    static HttpFailure changed() {
        return new HttpFailure(
                409, "This has changed since you opened the form. Close it, check the current state, and try again.");
    }

    static Form of(Exchange exchange) throws IOException {
        return of(exchange, MAX_BYTES);
    }

    /** Reads the form of a signed-in user, who may send more data. */
    static Form of(Exchange exchange, int largestBytes) throws IOException {
        byte[] body = exchange.bodyBytes(largestBytes);
        try {
            var sent = Optional.ofNullable(JSON.readValue(body, FIELDS)).orElse(Map.of());
            var accepted = sent.keySet().stream()
                    .filter(name -> name.startsWith(ACCEPT) && sent.get(name) != null)
                    .map(name -> name.substring(ACCEPT.length()))
                    .toList();
            return new Form(sent, accepted).without(name -> name.startsWith(ACCEPT));
        } catch (JsonProcessingException e) {
            throw new HttpFailure(400, "the form is not an object of strings: " + e.getOriginalMessage());
        }
    }

    boolean has(String name) {
        return fields.get(name) != null;
    }

    /** The field without surrounding white space, if it was sent. */
    Optional<String> optional(String name) {
        return Optional.ofNullable(fields.get(name)).map(String::strip);
    }

    String text(String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new HttpFailure(400, "the form has no field " + name);
        }
        return value;
    }

    /** The content of the chosen file, which arrives as base64, or else the typed text. */
    byte[] content(String typed, String file) {
        String chosen = fields.getOrDefault(file, "");
        try {
            return chosen.isEmpty()
                    ? text(typed).getBytes(StandardCharsets.UTF_8)
                    : Base64.getDecoder().decode(chosen);
        } catch (IllegalArgumentException e) {
            throw new HttpFailure(400, file + " is not valid base64: " + e.getMessage());
        }
    }

    /**
     * The lines {@code NAME=VALUE} of a text.
     *
     * @param what the subject of the error message
     */
    static Map<String, String> variables(String lines, String what) {
        Map<String, String> variables = new HashMap<>();
        for (String line : lines.split("\\R", -1)) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                variables.put(line.substring(0, equals).strip(), line.substring(equals + 1));
            } else if (!line.isBlank()) {
                throw new HttpFailure(400, what + " must be lines of NAME=VALUE, not: " + line);
            }
        }
        return variables;
    }

    /** Refuses unless the user has typed the name of the object to be removed. */
    void requireConfirmation(String name) {
        if (!text("name").strip().equals(name)) {
            throw new HttpFailure(400, "The name that you typed is not " + name + ". Nothing was removed.");
        }
    }

    /** Refuses unless the user has typed these words. */
    void requirePhrase(String phrase) {
        if (!text("name").strip().equals(phrase)) {
            throw new HttpFailure(400, "What you typed is not “" + phrase + "”. Nothing was changed.");
        }
    }

    /**
     * Refuses to go on if the object has changed since it was shown.
     *
     * @param changedAfter the version from which its spec was last changed
     */
    void requireUnchanged(long changedAfter) {
        if (number("version") <= changedAfter) {
            throw changed();
        }
    }

    Form without(Predicate<String> names) {
        Map<String, String> others = new TreeMap<>(fields);
        others.keySet().removeIf(names);
        return new Form(others, accepted);
    }

    /** The accepted names, for a plan that has shown them with the values of variables hidden. */
    List<String> accepted(Supplier<ApplyStackResponse> plan, UnaryOperator<String> hidden) {
        if (accepted.isEmpty()) {
            return accepted;
        }
        return ConsequenceLists.toAccept(plan.get().getConsequencesList()).stream()
                .filter(name -> accepted.contains(hidden.apply(name)))
                .toList();
    }

    /** A hash that changes whenever any field changes. */
    String fingerprint() {
        return Hashes.of(JSON.valueToTree(new TreeMap<>(fields)).toString());
    }

    long number(String name) {
        String value = text(name);
        if (!value.matches("[0-9]{1,18}")) {
            throw new HttpFailure(400, name + " is not a number: " + value);
        }
        return Long.parseLong(value);
    }
}
