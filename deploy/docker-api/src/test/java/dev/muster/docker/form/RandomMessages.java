package dev.muster.docker.form;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Random messages with any content that their type allows. A message that is present is not empty, if its type has
 * fields.
 *
 * @param never full names of fields that stay empty
 * @param always full names of fields that are always set
 */
record RandomMessages(RandomGenerator random, Set<String> never, Set<String> always) {
    private static final int MAX_ELEMENTS = 3;
    private static final String LETTERS = "aZ9 =:/.,\"\\{}\u00e9\u4e16\n";

    /** @param full whether every field is set that can be set beside the others */
    <M extends Message> M message(M type, boolean full) {
        var message = type.newBuilderForType();
        var fields = type.getDescriptorForType().getFields().stream()
                .filter(field -> !never.contains(field.getFullName()))
                .toList();
        do {
            message.clear();
            for (var field : fields) {
                if (field.getRealContainingOneof() == null
                        && (full || always.contains(field.getFullName()) || random.nextBoolean())) {
                    set(message, field, full);
                }
            }
            for (var choice : type.getDescriptorForType().getRealOneofs()) {
                set(message, choice.getField(random.nextInt(choice.getFieldCount())), full);
            }
        } while (!fields.isEmpty() && message.build().equals(message.getDefaultInstanceForType()));
        @SuppressWarnings("unchecked") // a builder of that type
        M built = (M) message.build();
        return built;
    }

    private void set(Message.Builder message, FieldDescriptor field, boolean full) {
        if (!field.isRepeated()) {
            message.setField(field, value(message, field, full));
            return;
        }
        for (int i = 1 + random.nextInt(MAX_ELEMENTS); i > 0; i--) {
            message.addRepeatedField(field, value(message, field, full));
        }
    }

    private Object value(Message.Builder message, FieldDescriptor field, boolean full) {
        return switch (field.getJavaType()) {
            case STRING -> text();
            case BYTE_STRING -> ByteString.copyFromUtf8(text());
            case BOOLEAN -> true;
            case INT -> 1 + random.nextInt();
            case LONG -> 1 + random.nextLong();
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> {
                if (field.getMessageType().equals(Duration.getDescriptor())) {
                    long nanos = random.nextLong(1, Long.MAX_VALUE);
                    yield Duration.newBuilder()
                            .setSeconds(nanos / 1_000_000_000)
                            .setNanos((int) (nanos % 1_000_000_000))
                            .build();
                }
                yield message(message.newBuilderForField(field).build(), full);
            }
        };
    }

    private String text() {
        var text = new StringBuilder();
        for (int i = 1 + random.nextInt(8); i > 0; i--) {
            text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return text.toString();
    }
}
