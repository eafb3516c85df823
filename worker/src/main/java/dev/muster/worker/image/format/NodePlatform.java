package dev.muster.worker.image.format;

import dev.muster.host.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which images a node can run: first those for its own processor, best match first, then those for compatible
 * 32-bit processors.
 */
public final class NodePlatform {

    private static final Path PROCESSOR = Path.of("/proc/cpuinfo");

    /** The Linux CPU flags that levels 2, 3 and 4 add to the previous level (x86-64 psABI, table 3.1). */
    private static final List<Set<String>> LEVELS = List.of(
            Set.of("cx16", "lahf_lm", "popcnt", "sse4_1", "sse4_2", "ssse3"),
            Set.of("abm", "avx", "avx2", "bmi1", "bmi2", "f16c", "fma", "movbe", "xsave"),
            Set.of("avx512f", "avx512bw", "avx512cd", "avx512dq", "avx512vl"));

    /** Stands among the flags for an arm64 processor that also runs 32-bit programs. Many newer ones do not. */
    static final String ARM_32 = "aarch32";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

    private final List<ImagePlatform> runs;

    private NodePlatform(List<ImagePlatform> runs) {
        this.runs = List.copyOf(runs);
    }

    /** The platform of this machine, whose architecture is amd64 or arm64. */
    public static NodePlatform ofThisMachine(String architecture) {
        if (architecture.equals("arm64")) {
            return of(architecture, runs32Bit() ? Set.of(ARM_32) : Set.of());
        }
        try (Stream<String> lines = Files.lines(PROCESSOR)) {
            String flags =
                    lines.filter(line -> line.startsWith("flags")).findFirst().orElse("");
            return of(
                    architecture,
                    Set.of(flags.substring(flags.indexOf(':') + 1).strip().split("\\s+")));
        } catch (IOException e) {
            return of(architecture, Set.of());
        }
    }

    /** Linux lists no flag for it, but refuses the 32-bit personality if the processor lacks it. */
    private static boolean runs32Bit() {
        try {
            new Program("setarch", "linux32", "true").answer(PROBE_TIMEOUT);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** @param flags the CPU flags, as Linux lists them */
    static NodePlatform of(String architecture, Set<String> flags) {
        List<ImagePlatform> runs = new ArrayList<>();
        runs.add(ImagePlatform.of("linux", architecture, ""));
        if (architecture.equals("amd64")) {
            for (int level = 0; level < LEVELS.size() && flags.containsAll(LEVELS.get(level)); level++) {
                runs.addFirst(ImagePlatform.of("linux", architecture, "v" + (level + 2)));
            }
            runs.add(ImagePlatform.of("linux", "386", ""));
        }
        if (architecture.equals("arm64") && flags.contains(ARM_32)) {
            for (String variant : List.of("v8", "v7", "v6", "v5")) {
                runs.add(ImagePlatform.of("linux", "arm", variant));
            }
        }
        return new NodePlatform(runs);
    }

    /** Empty if the image cannot run here; otherwise lower is better. An image without an architecture ranks last. */
    public OptionalInt rank(ImagePlatform image) {
        int place = runs.indexOf(image);
        if (place >= 0) {
            return OptionalInt.of(place);
        }
        boolean unnamed = image.architecture().isEmpty() && image.os().equals("linux");
        return unnamed ? OptionalInt.of(runs.size()) : OptionalInt.empty();
    }

    /** The familiar name, without the variant. */
    @Override
    public String toString() {
        return runs.stream()
                .filter(each -> each.variant().isEmpty())
                .findFirst()
                .orElseThrow()
                .toString();
    }
}
