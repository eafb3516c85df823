package dev.muster.manager.control.gate;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.muster.api.AuditText;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.ServiceHistoryRequest;
import dev.muster.http.Exchange;
import dev.muster.http.Route;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds in a request what the audit log needs to know. It takes only names from it, never contents.
 *
 * @param exchange for the handler, with the whole body still to be read
 * @param start the start of the body, if the object's name is there
 */
record AuditedRequest(Route route, Exchange exchange, Optional<byte[]> start) {
    /** A larger request, such as a big stack, may be recorded without its name. */
    private static final int MAX_BYTES = 64 * 1024;

    private static final int MAX_OBJECTS = 16;
    private static final Set<String> NAMES = Set.of("id", "name", "task");
    private static final Set<String> PARTS = Set.of("spec", "annotations", "order");
    private static final JsonMapper JSON = new JsonMapper();

    static AuditedRequest of(Route route, Exchange exchange) throws IOException {
        Rule.Place place = route.rule().place();
        if (place == Rule.Place.BODY
                || place == Rule.Place.BODY_LIST
                || exchange.header("Content-Type").equals(Optional.of("application/proto"))) {
            byte[] start = exchange.body().readNBytes(MAX_BYTES);
            return new AuditedRequest(route, exchange.unread(start), Optional.of(start));
        }
        return new AuditedRequest(route, exchange, Optional.empty());
    }

    /** The name or id of the object, as the caller gave it; empty if there is none. */
    String object() {
        return String.join(" ", objects());
    }

    /** As {@link #object}, but a form of the dashboard may name several. */
    List<String> objects() {
        String key = route.rule().key();
        Stream<String> names = switch (route.rule().place()) {
            case PATH -> message().flatMap(AuditedRequest::name).or(this::inPath).stream();
            case QUERY -> Stream.of(inQuery(key));
            case BODY -> Stream.of(field(key));
            case BODY_LIST -> Stream.of(field(key).split("\\s+", -1)).map(word -> word.replaceFirst(":.*", ""));
        };
        return names.map(String::strip)
                .filter(name -> !name.isEmpty())
                .limit(MAX_OBJECTS)
                .map(AuditText::shortened)
                .toList();
    }

    private Optional<String> inPath() {
        return Stream.of("id", "name", "task", "user")
                .filter(parameter -> route.pattern().contains("{" + parameter))
                .findFirst()
                .map(exchange::pathParameter);
    }

    /** The name that an image gets; empty for other calls. */
    String newName() {
        return (route.rule().type() == ObjectType.IMAGE || route.rule().key().equals("container"))
                        && route.method().equals("POST")
                ? AuditText.shortened(inQuery("repo"))
                : "";
    }

    /** The tag of an image comes in a parameter of its own. */
    private String inQuery(String parameter) {
        String names = String.join(" ", exchange.queryAll(parameter));
        String tag = exchange.query("tag").orElse("");
        return names.isEmpty() || tag.isEmpty() || parameter.equals("container") ? names : names + ":" + tag;
    }

    /** A text of the body's JSON object; empty if there is none. The body may be cut off after it. */
    private String field(String name) {
        try (var json = JSON.createParser(start.orElseThrow())) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                json.nextToken();
                if (name.equalsIgnoreCase(json.currentName())) {
                    return json.getValueAsString("");
                }
                json.skipChildren();
            }
            return "";
        } catch (IOException _) {
            return "";
        }
    }

    /** Whether the caller has asked for an answer without the tokens or values that the call can give. */
    boolean asksForLess() {
        return message()
                .map(message -> switch (message) {
                    case GetClusterRequest cluster -> cluster.getWithoutTokens();
                    case ServiceHistoryRequest history -> !history.getShowValues();
                    default -> false;
                })
                .orElse(false);
    }

    private Optional<Message> message() {
        var call = route.call();
        try {
            return call.isPresent() && start.isPresent()
                    ? Optional.of((Message) call.get().requests().parseFrom(start.get()))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    private static Optional<String> name(Message message) {
        return message.getAllFields().entrySet().stream()
                .flatMap(field -> switch (field.getValue()) {
                    case String text when NAMES.contains(field.getKey().getName()) -> Stream.of(text);
                    case Message part when PARTS.contains(field.getKey().getName()) -> name(part).stream();
                    default -> Stream.<String>empty();
                })
                .findFirst();
    }
}
