package dev.muster.manager.node.dispatcher;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Fills each text of an object with the path of its field, and finds these paths in messages. */
final class Markers {
    private static final Pattern MARKER = Pattern.compile("<<([\\w.]+)>>");

    private Markers() {}

    static String of(String path) {
        return "<<" + path + ">>";
    }

    /** Fills all strings and bytes at any depth. Each list and map gets one entry. */
    static <B extends Message.Builder> B fill(String path, B object) {
        for (var field : object.getDescriptorForType().getFields()) {
            var inner = path + "." + field.getName();
            switch (field.getJavaType()) {
                case STRING -> put(object, field, of(inner));
                case BYTE_STRING -> put(object, field, ByteString.copyFromUtf8(of(inner)));
                case MESSAGE ->
                    put(
                            object,
                            field,
                            fill(inner, object.newBuilderForField(field)).build());
                default -> {}
            }
        }
        return object;
    }

    private static void put(Message.Builder object, FieldDescriptor field, Object value) {
        var _ = field.isRepeated() ? object.addRepeatedField(field, value) : object.setField(field, value);
    }

    /** The paths of the markers in the bytes that would be sent. */
    static SortedSet<String> in(Collection<? extends Message> messages) {
        var paths = new TreeSet<String>();
        for (var message : messages) {
            MARKER.matcher(message.toByteString().toString(StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(found -> paths.add(found.group(1)));
        }
        return paths;
    }
}
