package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.form.Part.When;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The Docker form of a message. Each JSON field is declared once, for both directions, with its protobuf field and with
 * the value to write if that field is unset. Fields are written in the order of their declaration. They are read as
 * Docker reads them: names are case-insensitive, {@code null} means unset, and undeclared fields are ignored.
 * Immutable.
 *
 * <p>A protobuf field is found by the JSON field's name if only case and underscores differ.
 */
public final class Form<M extends Message> implements Codec<M> {
    private final M empty;
    private final UnaryOperator<M> shown;
    private final List<Part<M>> parts;

    private Form(M empty, UnaryOperator<M> shown, List<Part<M>> parts) {
        this.empty = empty;
        this.shown = shown;
        this.parts = List.copyOf(parts);
    }

    /** A form without fields. */
    @SuppressWarnings("unchecked") // a message's default instance is of its own type
    public static <M extends Message> Form<M> of(M message) {
        return new Form<>((M) message.getDefaultInstanceForType(), UnaryOperator.identity(), List.of());
    }

    /** The form with defaults filled in before anything is written. */
    Form<M> shown(UnaryOperator<M> withDefaults) {
        return new Form<>(empty, withDefaults, parts);
    }

    /** A field that is left out if it is unset or empty. */
    Form<M> some(String name) {
        return some(name, name);
    }

    Form<M> some(String name, String field) {
        return some(name, field, plain(field));
    }

    Form<M> some(String name, String field, Codec<?> codec) {
        return with(name, field, codec, When.SET, Optional.empty());
    }

    /** A field that is also left out if its message is present but empty. */
    Form<M> filled(String name, String field, Codec<?> codec) {
        return with(name, field, codec, When.FILLED, Optional.empty());
    }

    /**
     * A field that is always written, because clients read it without checking that it exists. An empty object is read
     * as unset.
     */
    Form<M> always(String name) {
        return always(name, name);
    }

    Form<M> always(String name, String field) {
        return always(name, field, plain(field));
    }

    Form<M> always(String name, String field, Codec<?> codec) {
        return with(name, field, codec, When.ALWAYS, Optional.empty());
    }

    /** A field that is written with the given value if it is unset. */
    Form<M> orElse(String name, String field, Codec<?> codec, JsonNode unset) {
        return with(name, field, codec, When.SET, Optional.of(unset));
    }

    /** A list that is written as {@code null} if it is empty, as Go writes it. */
    Form<M> orNull(String name, String field) {
        return orElse(name, field, plain(field), NullNode.getInstance());
    }

    /** A field that a request must have, because its default value would have an effect. */
    Form<M> required(String name) {
        return with(name, name, plain(name), When.REQUIRED, Optional.empty());
    }

    /** A field that is read and never written. */
    Form<M> hidden(String name, String field, Codec<?> codec) {
        return with(name, field, codec, When.NEVER, Optional.empty());
    }

    /** A nested message whose fields appear in JSON next to the fields of this message. May be declared in pieces. */
    <N extends Message> Form<M> inline(String field, Form<N> form) {
        return with(new Part.Inline<>(descriptor(field), form));
    }

    /** A nested JSON object whose fields belong to this message itself. Left out if the condition is false. */
    Form<M> group(String name, Predicate<M> when, Form<M> form) {
        return with(new Part.Group<>(name, when, form));
    }

    Form<M> group(String name, Form<M> form) {
        return group(name, _ -> true, form);
    }

    /** A field with a constant value. A request with another value is refused. */
    Form<M> fixed(String name, Predicate<M> when, JsonNode value) {
        return with(new Part.Fixed<>(name, when, value));
    }

    Form<M> fixed(String name, JsonNode value) {
        return fixed(name, _ -> true, value);
    }

    /** A field that is computed and never read. Left out if the function returns a missing node. */
    Form<M> output(String name, Function<M, JsonNode> value) {
        return with(new Part.Output<>(name, value));
    }

    Form<M> output(String name, String text) {
        return output(name, _ -> TextNode.valueOf(text));
    }

    @Override
    public ObjectNode write(M message) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        write(message, json);
        return json;
    }

    public ArrayNode writeAll(Collection<M> messages) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        messages.forEach(message -> json.add(write(message)));
        return json;
    }

    /** Adds the message's fields to an object. */
    void write(M message, ObjectNode json) {
        M whole = shown.apply(message);
        for (Part<M> part : parts) {
            part.write(whole, json);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // a message's builder builds messages of its type
    public M read(JsonNode json, String where) {
        Message.Builder message = empty.newBuilderForType();
        read(json, where, message);
        return (M) message.build();
    }

    /** Sets the message's fields from the JSON object. */
    void read(JsonNode json, String where, Message.Builder message) {
        ObjectNode object = Part.object(json, where);
        for (Part<M> part : parts) {
            part.read(object, where, message);
        }
    }

    private Form<M> with(Part<M> part) {
        List<Part<M>> more = new ArrayList<>(parts);
        more.add(part);
        return new Form<>(empty, shown, more);
    }

    @SuppressWarnings("unchecked") // a codec that does not fit its field fails in the test that writes every field
    private Form<M> with(String name, String field, Codec<?> codec, When when, Optional<JsonNode> unset) {
        return with(new Part.Field<>(name, descriptor(field), (Codec<Object>) codec, when, unset));
    }

    private Codec<?> plain(String field) {
        return PlainCodecs.of(descriptor(field));
    }

    private FieldDescriptor descriptor(String name) {
        return empty.getDescriptorForType().getFields().stream()
                .filter(field -> field.getName().replace("_", "").equals(LetterCase.lower(name.replace("_", ""))))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        empty.getDescriptorForType().getFullName() + " has no field for " + name));
    }
}
