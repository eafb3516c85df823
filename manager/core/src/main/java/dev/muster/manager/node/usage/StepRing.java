package dev.muster.manager.node.usage;

import com.google.protobuf.ByteString;
import dev.muster.api.ServiceSteps.Steps;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * The latest steps of each {@link Measure}. A value takes two bytes on a logarithmic scale, which keeps three digits. A
 * measure that never had a value takes nothing. One thread at a time.
 */
final class StepRing {
    private static final char MISSING = 0;
    private static final char ZERO = 1;
    private static final double CODES_PER_DOUBLING = 1024;
    private static final int CODE_OF_ONE = 16 * 1024;
    private static final char[] UNUSED = {};

    private final char[][] codes = new char[Measure.COUNT][];
    private final int size;
    private long last;

    StepRing(int size) {
        this.size = size;
        Arrays.fill(codes, UNUSED);
    }

    /** NaN changes nothing. */
    void put(Measure measure, long step, double value) {
        if (!Double.isNaN(value)) {
            double code = CODE_OF_ONE + Math.log(value) / Math.log(2) * CODES_PER_DOUBLING;
            put(measure.number, step, (char) Math.clamp(Math.round(code), ZERO, Character.MAX_VALUE));
        }
    }

    private void put(int measure, long step, char code) {
        if (step <= last - size) {
            // The clock was set back.
            Arrays.fill(codes, UNUSED);
            last = step;
        }
        for (long next = Math.max(last + 1, step - size + 1); next <= step; next++) {
            for (char[] used : codes) {
                if (used.length > 0) {
                    used[Math.floorMod(next, size)] = MISSING;
                }
            }
        }
        last = Math.max(last, step);
        if (codes[measure].length == 0) {
            codes[measure] = new char[size];
        }
        codes[measure][Math.floorMod(step, size)] = code;
    }

    private char code(int measure, long step) {
        boolean kept = codes[measure].length > 0 && step <= last && step > last - size;
        return kept ? codes[measure][Math.floorMod(step, size)] : MISSING;
    }

    /** The values from the first step to before the end; NaN where there is none. */
    DoubleStream values(Measure measure, long first, long end) {
        return LongStream.range(first, end).mapToDouble(step -> switch (code(measure.number, step)) {
            case MISSING -> Double.NaN;
            case ZERO -> 0;
            default -> Math.pow(2, (code(measure.number, step) - CODE_OF_ONE) / CODES_PER_DOUBLING);
        });
    }

    /** That step and the later ones. */
    Steps since(long step) {
        long first = Math.max(step, last - size + 1);
        var steps = Steps.newBuilder().setFirst(first);
        for (int measure = 0; measure < codes.length && first <= last; measure++) {
            if (codes[measure].length > 0) {
                var bytes = ByteBuffer.allocate((int) (last - first + 1) * Character.BYTES);
                for (long next = first; next <= last; next++) {
                    bytes.putChar(code(measure, next));
                }
                steps.putValues(measure, ByteString.copyFrom(bytes.flip()));
            }
        }
        return steps.build();
    }

    /** Takes another manager's values. Its gaps erase nothing, and measures of later versions are left out. */
    StepRing fill(Steps steps) {
        steps.getValuesMap().forEach((measure, bytes) -> {
            var values = bytes.asReadOnlyByteBuffer().asCharBuffer();
            for (int i = 0; measure >= 0 && measure < codes.length && i < values.limit(); i++) {
                if (values.get(i) != MISSING) {
                    put(measure, steps.getFirst() + i, values.get(i));
                }
            }
        });
        return this;
    }
}
