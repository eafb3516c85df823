package dev.muster.net.shortcut;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes a BPF program (RFC 9669) for a little-endian machine. It knows only the instructions that we use. */
final class Assembler {
    private static final int IMMEDIATE = 0x00;
    private static final int REGISTER = 0x08;
    private static final int ADD = 0x07;
    private static final int AND = 0x57;
    private static final int SHIFT_RIGHT = 0x77;
    private static final int XOR = 0xa7;
    private static final int MOVE = 0xb7;
    private static final int LOAD = 0x61;
    private static final int STORE = 0x63;
    private static final int STORE_IMMEDIATE = 0x62;
    private static final int LOAD_WIDE = 0x18;
    private static final int CALL = 0x85;
    private static final int EXIT = 0x95;

    private final List<Instruction> instructions = new ArrayList<>();
    private final Map<String, Integer> labels = new HashMap<>();
    private final Map<Integer, String> jumps = new HashMap<>();

    /** R0 holds results. R1 to R5 are arguments, which a call destroys. R6 to R9 survive calls. */
    enum Register {
        R0(0),
        R1(1),
        R2(2),
        R3(3),
        R4(4),
        R5(5),
        R6(6),
        R7(7),
        R8(8),
        R9(9),
        STACK(10);

        private final int code;

        Register(int code) {
            this.code = code;
        }
    }

    enum Size {
        BYTE(0x10),
        SHORT(0x08),
        INT(0x00),
        LONG(0x18);

        private final int code;

        Size(int code) {
            this.code = code;
        }
    }

    /** Comparisons are unsigned. */
    enum Comparison {
        EQUAL(0x15),
        DIFFERENT(0x55),
        GREATER(0x25);

        private final int code;

        Comparison(int code) {
            this.code = code;
        }
    }

    /** A place in memory. */
    record Field(Register base, int offset, Size size) {}

    private record Instruction(int code, Register target, Register source, int offset, int value) {}

    Assembler set(Register target, int value) {
        return emit(MOVE | IMMEDIATE, target, Register.R0, 0, value);
    }

    Assembler set(Register target, Register source) {
        return emit(MOVE | REGISTER, target, source, 0, 0);
    }

    Assembler set(Register target, Field source) {
        return emit(LOAD | source.size.code, target, source.base, source.offset, 0);
    }

    Assembler set(Field target, int value) {
        return emit(STORE_IMMEDIATE | target.size.code, target.base, Register.R0, target.offset, value);
    }

    Assembler set(Field target, Register source) {
        return emit(STORE | target.size.code, target.base, source, target.offset, 0);
    }

    /** Destroys R1. */
    Assembler set(Field target, Field source) {
        return set(Register.R1, source).set(target, Register.R1);
    }

    Assembler pointAt(Register target, Field field) {
        return set(target, field.base).add(target, field.offset);
    }

    /** The kernel replaces the descriptor with the map's address. The instruction takes two slots. */
    Assembler pointAtMap(Register target, int descriptor) {
        return emit(LOAD_WIDE, target, Register.R1, 0, descriptor).emit(0, Register.R0, Register.R0, 0, 0);
    }

    Assembler add(Register target, int value) {
        return emit(ADD | IMMEDIATE, target, Register.R0, 0, value);
    }

    Assembler add(Register target, Register source) {
        return emit(ADD | REGISTER, target, source, 0, 0);
    }

    Assembler shiftRight(Register target, int bits) {
        return emit(SHIFT_RIGHT | IMMEDIATE, target, Register.R0, 0, bits);
    }

    Assembler and(Register target, int mask) {
        return emit(AND | IMMEDIATE, target, Register.R0, 0, mask);
    }

    Assembler flip(Register target, int bits) {
        return emit(XOR | IMMEDIATE, target, Register.R0, 0, bits);
    }

    Assembler jumpIf(Register left, Comparison comparison, int right, String label) {
        jumps.put(instructions.size(), label);
        return emit(comparison.code | IMMEDIATE, left, Register.R0, 0, right);
    }

    Assembler jumpIf(Register left, Comparison comparison, Register right, String label) {
        jumps.put(instructions.size(), label);
        return emit(comparison.code | REGISTER, left, right, 0, 0);
    }

    /** Destroys R1. */
    Assembler jumpIf(Field left, Comparison comparison, int right, String label) {
        return set(Register.R1, left).jumpIf(Register.R1, comparison, right, label);
    }

    /** Destroys R1 and R2. */
    Assembler jumpIf(Field left, Comparison comparison, Field right, String label) {
        return set(Register.R1, left).set(Register.R2, right).jumpIf(Register.R1, comparison, Register.R2, label);
    }

    Assembler label(String name) {
        labels.put(name, instructions.size());
        return this;
    }

    /** Calls a function of the kernel by its number. */
    Assembler call(int function) {
        return emit(CALL, Register.R0, Register.R0, 0, function);
    }

    /** Ends the program with the result in R0. */
    Assembler exit() {
        return emit(EXIT, Register.R0, Register.R0, 0, 0);
    }

    byte[] bytes() {
        var bytes = ByteBuffer.allocate(instructions.size() * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at < instructions.size(); at++) {
            var instruction = instructions.get(at);
            var label = jumps.get(at);
            int offset = label == null ? instruction.offset : Objects.requireNonNull(labels.get(label), label) - at - 1;
            bytes.put((byte) instruction.code)
                    .put((byte) (instruction.source.code << 4 | instruction.target.code))
                    .putShort((short) offset)
                    .putInt(instruction.value);
        }
        return bytes.array();
    }

    private Assembler emit(int code, Register target, Register source, int offset, int value) {
        instructions.add(new Instruction(code, target, source, offset, value));
        return this;
    }
}
