package dev.muster.manager.gate;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.muster.api.AuditText;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.ServiceHistoryRequest;
import dev.muster.http.Exchange;
import dev.muster.manager.access.AccessRules;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds in a request what the audit log needs to know. It takes only names from it, never contents.
 *
 * @param exchange for the handler, with the whole body still to be read
 * @param start the start of the body, if the object's name is there
 */
record AuditedRequest(String route, Exchange exchange, Optional<byte[]> start) {
    /** A larger request, such as a big stack, may be recorded without its name. */
    private static final int MAX_BYTES = 64 * 1024;

    /** The routes of Docker's API whose object is named in the body. */
    private static final Set<String> NAMED_IN_JSON = Set.of(
            "POST /volumes/create",
            "POST /services/create",
            "POST /networks/create",
            "POST /secrets/create",
            "POST /configs/create");

    private static final String FORM = "POST /do/";
    private static final int MAX_OBJECTS = 16;
    private static final Set<String> NAMES = Set.of("id", "name", "task");
    private static final Set<String> PARTS = Set.of("spec", "annotations", "order");
    private static final JsonMapper JSON = new JsonMapper();

    static AuditedRequest of(String route, Exchange exchange) throws IOException {
        if (NAMED_IN_JSON.contains(route)
                || route.startsWith(FORM)
                || exchange.header("Content-Type").equals(Optional.of("application/proto"))) {
            byte[] start = exchange.body().readNBytes(MAX_BYTES);
            return new AuditedRequest(route, exchange.unread(start), Optional.of(start));
        }
        return new AuditedRequest(route, exchange, Optional.empty());
    }

    /** The name or id of the object, as the caller gave it; empty if there is none. */
    String object() {
        return AuditText.shortened(message().flatMap(AuditedRequest::name).orElseGet(this::dockerObject));
    }

    /** As {@link #object}, but a form of the dashboard may name several. */
    List<String> objects() {
        if (!route.startsWith(FORM)) {
            return Stream.of(object()).filter(name -> !name.isEmpty()).toList();
        }
        String type = AuditedRoute.of(route).type();
        Stream<String> names;
        if (route.endsWith("-services")) {
            // Words of the form ID:VERSION.
            names = Stream.of(field("services").split("\\s+", -1)).map(word -> word.replaceFirst(":.*", ""));
        } else {
            names = Stream.of(field(
                    switch (type) {
                        case "user", "volume", "stack" -> type;
                        case "service", "node", "network", "secret", "config" ->
                            route.startsWith(FORM + "create-") ? "name" : "id";
                        default -> "";
                    }));
        }
        return names.map(String::strip)
                .filter(name -> !name.isEmpty())
                .limit(MAX_OBJECTS)
                .map(AuditText::shortened)
                .toList();
    }

    private String dockerObject() {
        for (var parameter : new String[] {"id", "name", "task", "user"}) {
            if (route.contains("{" + parameter)) {
                return exchange.pathParameter(parameter);
            }
        }
        return switch (route) {
            case "POST /images/create" -> image("fromImage");
            case "GET /images/get" -> String.join(" ", exchange.queryAll("names"));
            default -> NAMED_IN_JSON.contains(route) ? field("Name") : "";
        };
    }

    /** The name that an image gets; empty for other calls. */
    String newName() {
        return route.startsWith("POST /images/") ? AuditText.shortened(image("repo")) : "";
    }

    private String image(String parameter) {
        return exchange.query(parameter)
                .filter(name -> !name.isEmpty())
                .map(name -> Stream.of(name, exchange.query("tag").orElse(""))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(":")))
                .orElse("");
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
        var call = AccessRules.call(route);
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
