package dev.muster.net.link;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;

/** Creates BPF maps and programs, see bpf(2). Each lives while its descriptor is open or something else uses it. */
final class Bpf {
    static final int ARRAY_PER_PROCESSOR = 6;
    /** A hash map that drops its least recently used elements when it is full. */
    static final int LRU_HASH = 9;

    private static final int MAP_CREATE = 0;
    private static final int PROG_LOAD = 5;
    private static final int PROG_TYPE_SCHED_CLS = 3;
    private static final int ATTRIBUTE_BYTES = 64;
    private static final int AT_PROGRAM_NAME = 48;

    private Bpf() {}

    /** Returns the descriptor of a new map. */
    static int map(int type, int keyBytes, int valueBytes, int elements) {
        try (var arena = Arena.ofConfined()) {
            return Libc.bpf(
                    "create a BPF map", MAP_CREATE, arena.allocateFrom(JAVA_INT, type, keyBytes, valueBytes, elements));
        }
    }

    /** Returns the descriptor of a new program for the packets of a link. The name has at most 15 characters. */
    static int program(String name, byte[] instructions) {
        try (var arena = Arena.ofConfined()) {
            var attributes = arena.allocate(ATTRIBUTE_BYTES, Long.BYTES);
            attributes.set(JAVA_INT, 0, PROG_TYPE_SCHED_CLS);
            attributes.set(JAVA_INT, 4, instructions.length / Long.BYTES);
            attributes.set(
                    JAVA_LONG, 8, arena.allocateFrom(JAVA_BYTE, instructions).address());
            // No licence is declared: the kernel needs one only for functions that we do not call.
            attributes.set(JAVA_LONG, 16, arena.allocateFrom("").address());
            attributes.setString(AT_PROGRAM_NAME, name);
            return Libc.bpf("load the BPF program " + name, PROG_LOAD, attributes);
        }
    }
}
