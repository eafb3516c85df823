package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import dev.muster.api.text.LetterCase;
import dev.muster.http.HttpFailure;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.function.UnaryOperator;

/** The forms of scalar values, by the type of their protobuf field. */
final class PlainCodecs {
    private static final BigInteger MAX_UNSIGNED = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);
    private static final long NANOS = 1_000_000_000;

    static final Codec<String> TEXT = Codec.of(TextNode::valueOf, PlainCodecs::text);

    /** A PEM file, which protobuf keeps as bytes and the API as text. */
    static final Codec<ByteString> TEXT_OF_BYTES = Codec.of(
            bytes -> TextNode.valueOf(bytes.toStringUtf8()),
            (json, where) -> ByteString.copyFromUtf8(text(json, where)));

    private static final Codec<Boolean> FLAG = Codec.of(BooleanNode::valueOf, (json, where) -> {
        if (!json.isBoolean()) {
            throw Codec.mismatch(where, "true or false", json);
        }
        return json.booleanValue();
    });

    /** Writes the shortest decimal that gives the float back: 0.2, not its value as a double. */
    private static final Codec<Float> RATIO = Codec.of(
            value -> {
                var exact = new BigDecimal(Float.toString(value)).stripTrailingZeros();
                return DecimalNode.valueOf(exact.scale() < 0 ? exact.setScale(0) : exact);
            },
            (json, where) -> {
                if (!json.isNumber()) {
                    throw Codec.mismatch(where, "a number", json);
                }
                return json.floatValue();
            });

    static final Codec<ByteString> BASE64 = Codec.of(
            bytes -> TextNode.valueOf(Base64.getEncoder().encodeToString(bytes.toByteArray())), (json, where) -> {
                try {
                    return ByteString.copyFrom(Base64.getDecoder().decode(text(json, where)));
                } catch (IllegalArgumentException e) {
                    throw new HttpFailure(400, "invalid JSON: " + where + " must be base64");
                }
            });

    private static final Codec<Duration> NANOSECONDS = Codec.of(
            duration -> LongNode.valueOf(
                    Math.addExact(Math.multiplyExact(duration.getSeconds(), NANOS), duration.getNanos())),
            (json, where) -> {
                long nanos = whole(json, where, Long.MIN_VALUE, Long.MAX_VALUE).longValue();
                return Duration.newBuilder()
                        .setSeconds(nanos / NANOS)
                        .setNanos((int) (nanos % NANOS))
                        .build();
            });

    private PlainCodecs() {}

    /** The form of the field's value, or of each element if the field is repeated. */
    static Codec<?> of(FieldDescriptor field) {
        return switch (field.getType()) {
            case STRING -> TEXT;
            case BOOL -> FLAG;
            case FLOAT -> RATIO;
            case BYTES -> BASE64;
            case ENUM -> words(field.getEnumType());
            case INT32 ->
                Codec.<Integer>of(
                        LongNode::valueOf,
                        (json, where) -> whole(json, where, Integer.MIN_VALUE, Integer.MAX_VALUE)
                                .intValue());
            case UINT32 ->
                Codec.<Integer>of(
                        value -> LongNode.valueOf(Integer.toUnsignedLong(value)),
                        (json, where) -> whole(json, where, 0, 0xffff_ffffL).intValue());
            case INT64 ->
                Codec.<Long>of(
                        LongNode::valueOf,
                        (json, where) -> whole(json, where, Long.MIN_VALUE, Long.MAX_VALUE)
                                .longValue());
            case UINT64 ->
                Codec.<Long>of(
                        PlainCodecs::unsigned,
                        (json, where) -> whole(json, where, BigInteger.ZERO, MAX_UNSIGNED)
                                .longValue());
            case MESSAGE -> {
                if (field.isMapField()) {
                    yield TEXT;
                }
                if (!field.getMessageType().equals(Duration.getDescriptor())) {
                    throw new IllegalArgumentException(field.getFullName() + " needs a form");
                }
                yield NANOSECONDS;
            }
            default -> throw new IllegalArgumentException("no form for " + field.getFullName());
        };
    }

    static String text(JsonNode json, String where) {
        if (!json.isTextual()) {
            throw Codec.mismatch(where, "a string", json);
        }
        return encodable(json.textValue());
    }

    /**
     * As in Go, an unpaired surrogate, which JSON allows, becomes U+FFFD. UTF-8 cannot encode it, so the Raft log would
     * lose it.
     */
    static String encodable(String text) {
        if (text.codePoints().noneMatch(PlainCodecs::isSurrogate)) {
            return text;
        }
        return text.codePoints()
                .map(point -> isSurrogate(point) ? 0xfffd : point)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isSurrogate(int point) {
        return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    }

    private static JsonNode unsigned(long value) {
        return value >= 0
                ? LongNode.valueOf(value)
                : BigIntegerNode.valueOf(new BigInteger(Long.toUnsignedString(value)));
    }

    private static BigInteger whole(JsonNode json, String where, long min, long max) {
        return whole(json, where, BigInteger.valueOf(min), BigInteger.valueOf(max));
    }

    private static BigInteger whole(JsonNode json, String where, BigInteger min, BigInteger max) {
        if (!json.isIntegralNumber()) {
            throw Codec.mismatch(where, "a whole number", json);
        }
        var value = json.bigIntegerValue();
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw Codec.mismatch(where, "a whole number from " + min + " to " + max, json);
        }
        return value;
    }

    /**
     * An enum's values as the API writes them: without our prefix, in lower case, with dashes. An empty string means
     * the first value.
     */
    private static Codec<EnumValueDescriptor> words(EnumDescriptor type) {
        int prefix = prefix(type);
        UnaryOperator<String> word =
                name -> LetterCase.lower(name.substring(prefix)).replace('_', '-');
        return Codec.of(value -> TextNode.valueOf(word.apply(value.getName())), (json, where) -> {
            String sent = text(json, where);
            return type.getValues().stream()
                    .filter(value ->
                            sent.isEmpty() || word.apply(value.getName()).equalsIgnoreCase(sent))
                    .findFirst()
                    .orElseThrow(() -> new HttpFailure(400, "invalid " + where + ": \"" + sent + "\""));
        });
    }

    /** The length of the prefix that the names of all values share, up to an underscore. */
    private static int prefix(EnumDescriptor type) {
        String first = type.getValues().getFirst().getName();
        for (int end = first.length(); end > 0; end = first.lastIndexOf('_', end - 2) + 1) {
            String common = first.substring(0, end);
            if (common.endsWith("_")
                    && type.getValues().stream()
                            .allMatch(value -> value.getName().startsWith(common))) {
                return end;
            }
        }
        return 0;
    }
}
