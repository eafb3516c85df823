package dev.muster.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/**
 * Gives a subject inputs on a separate thread, each generated from one seed. There are three kinds of findings: the
 * property throws, an input exceeds its memory or processor time limit, or an input never finishes.
 */
final class Trials {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** An input is read in microseconds; the first ones take longer, until the code is compiled. */
    private static final long MAX_CPU_NANOS = 2_000_000_000;

    private static final Duration PULSE = Duration.ofSeconds(1);

    /** An input that is still running after this many pulses counts as endless. */
    private static final int TIMEOUT = 30;

    /** One fault can show in every second input. */
    private static final int MAX_FINDINGS = 20;

    private static final int SHORTENINGS = 3000;

    private final Subject subject;
    private final Mutator mutator;
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private volatile long seed;
    private long accepted;
    private long largest;

    private Trials(Subject subject) {
        this.subject = subject;
        this.mutator = new Mutator(subject.examples());
    }

    /**
     * What came of it.
     *
     * @param largest how many bytes an input had allocated, at most
     * @param findings by their places, each once
     */
    record Outcome(Subject subject, long inputs, long accepted, long largest, Map<String, Finding> findings) {}

    /**
     * Tries the seeds from the first one on.
     *
     * @param progress hears each second of the seed that it has come to
     */
    static Outcome run(Subject subject, long first, long inputs, LongConsumer progress) throws InterruptedException {
        // Loading classes is no cost of an input.
        subject.examples().forEach(subject.property()::accepts);
        var trials = new Trials(subject);
        trials.seed = first;
        Thread reader =
                Thread.ofPlatform().daemon().name("fuzz-" + subject.name()).start(() -> trials.tryAll(first, inputs));
        long before = first - 1;
        int same = 0;
        while (!reader.join(PULSE)) {
            long now = trials.seed;
            progress.accept(now);
            same = now == before ? same + 1 : 0;
            before = now;
            if (same == TIMEOUT) {
                var endless = new AssertionError("it does not end");
                endless.setStackTrace(reader.getStackTrace());
                var finding = new Finding(subject.name(), now, trials.input(now), endless);
                return new Outcome(subject, now - first + 1, 0, 0, Map.of("endless", finding));
            }
        }
        return new Outcome(subject, inputs, trials.accepted, trials.largest, trials.findings);
    }

    private String input(long of) {
        return mutator.input(new SplittableRandom(of));
    }

    private void tryAll(long first, long inputs) {
        for (long next = first; next < first + inputs && findings.size() < MAX_FINDINGS; next++) {
            seed = next;
            String input = input(next);
            try {
                if (holds(input)) {
                    accepted++;
                }
            } catch (Throwable fault) {
                String place = Finding.place(fault);
                if (!findings.containsKey(place)) {
                    findings.put(place, new Finding(subject.name(), next, shortened(input, place), fault));
                }
            }
        }
    }

    private boolean holds(String input) {
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        long cpu = THREADS.getCurrentThreadCpuTime();
        boolean accepts = subject.property().accepts(input);
        long cpuNanos = THREADS.getCurrentThreadCpuTime() - cpu;
        long bytes = THREADS.getCurrentThreadAllocatedBytes() - allocated;
        largest = Math.max(largest, bytes);
        if (bytes > subject.most() + subject.mostForCharacter() * input.length()) {
            throw new AssertionError("takes " + bytes + " bytes for " + input.length() + " characters");
        }
        if (cpuNanos > MAX_CPU_NANOS) {
            throw new AssertionError("takes " + cpuNanos / 1_000_000 + " ms of processor time");
        }
        return accepts;
    }

    /** Leaves out parts as long as the same fault shows. */
    private String shortened(String input, String place) {
        String shortest = input;
        int tries = 0;
        boolean shorter = true;
        while (shorter && tries < SHORTENINGS) {
            shorter = false;
            for (Part part : Part.of(shortest).reversed()) {
                if (part.to() > shortest.length() || ++tries > SHORTENINGS) {
                    continue;
                }
                String candidate = shortest.substring(0, part.from()) + shortest.substring(part.to());
                if (shows(candidate, place)) {
                    shortest = candidate;
                    shorter = true;
                }
            }
        }
        return shortest;
    }

    private boolean shows(String input, String place) {
        try {
            holds(input);
            return false;
        } catch (Throwable fault) {
            return Finding.place(fault).equals(place);
        }
    }
}
