package dev.muster.cli.training;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Removes the names of local variables from compiled classes. Only a debugger needs them, and a JVM keeps them in
 * memory. Line numbers stay, and so do all instructions: {@link java.lang.classfile} would rewrite them, and for that
 * it has to know every class that they mention.
 */
final class LocalNames {

    private static final Set<String> DROPPED = Set.of("LocalVariableTable", "LocalVariableTypeTable");

    private final byte[] compiled;
    private final ByteBuffer in;
    private final DataOutputStream out;
    private final Map<Integer, String> texts = new HashMap<>();

    private LocalNames(byte[] compiled, ByteBuffer in, DataOutputStream out) {
        this.compiled = compiled;
        this.in = in;
        this.out = out;
    }

    /** The same class without these names. */
    static byte[] removedFrom(byte[] compiled) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(compiled.length);
        try {
            new LocalNames(compiled, ByteBuffer.wrap(compiled), new DataOutputStream(bytes)).copyClass();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void copyClass() throws IOException {
        copy(8); // magic number and version
        copyConstants();
        copy(6); // access, this class, its superclass
        copy(2 * copyCount()); // interfaces
        copyMembers(); // fields
        copyMembers(); // methods
        copy(in.remaining());
    }

    private void copyConstants() throws IOException {
        int count = copyCount();
        for (int i = 1; i < count; i++) {
            int tag = in.get(in.position());
            switch (tag) {
                case 1 -> {
                    int length = in.getShort(in.position() + 1) & 0xffff;
                    texts.put(i, new String(compiled, in.position() + 3, length, StandardCharsets.UTF_8));
                    copy(3 + length);
                }
                case 5, 6 -> {
                    copy(9);
                    i++; // long and double take two places
                }
                case 7, 8, 16, 19, 20 -> copy(3);
                case 15 -> copy(4);
                default -> copy(5);
            }
        }
    }

    private void copyMembers() throws IOException {
        for (int members = copyCount(); members > 0; members--) {
            copy(6); // access, name, type
            for (int attributes = copyCount(); attributes > 0; attributes--) {
                if (nextName().equals("Code")) {
                    copyCode();
                } else {
                    copyAttribute();
                }
            }
        }
    }

    private void copyCode() throws IOException {
        copy(2);
        int length = in.getInt();
        int end = in.position() + length;
        ByteArrayOutputStream body = new ByteArrayOutputStream(length);
        LocalNames inner = new LocalNames(compiled, in, new DataOutputStream(body));
        inner.copy(4); // sizes of stack and locals
        inner.copy(4 + in.getInt(in.position())); // instructions
        inner.copy(2 + 8 * (in.getShort(in.position()) & 0xffff)); // handlers of exceptions
        int attributes = in.getShort() & 0xffff;
        int kept = 0;
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        LocalNames copier = new LocalNames(compiled, in, new DataOutputStream(rest));
        for (int i = 0; i < attributes; i++) {
            if (DROPPED.contains(nextName())) {
                in.position(in.position() + 6 + in.getInt(in.position() + 2));
            } else {
                copier.copyAttribute();
                kept++;
            }
        }
        if (in.position() != end) {
            throw new IOException("a method's code does not end where it says");
        }
        inner.out.writeShort(kept);
        rest.writeTo(body);
        out.writeInt(body.size());
        body.writeTo(out);
    }

    private String nextName() {
        return texts.getOrDefault(in.getShort(in.position()) & 0xffff, "");
    }

    private void copyAttribute() throws IOException {
        copy(6 + in.getInt(in.position() + 2));
    }

    private int copyCount() throws IOException {
        int count = in.getShort(in.position()) & 0xffff;
        copy(2);
        return count;
    }

    private void copy(int length) throws IOException {
        out.write(compiled, in.position(), length);
        in.position(in.position() + length);
    }
}
