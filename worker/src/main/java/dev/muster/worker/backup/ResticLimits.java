package dev.muster.worker.backup;

import dev.muster.api.text.ShownText;
import dev.muster.host.Program;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Finds what restic would not restore as it is. It says nothing of that itself. */
final class ResticLimits {
    /** restic counts time in 64 bits of nanoseconds. */
    private static final String LATEST_TIME = "2262-04-11";

    private ResticLimits() {}

    /** A sentence about one such file of a volume; empty if there is none. */
    static String warning(Path content) throws InterruptedException {
        var late = new AtomicReference<>("");
        var link = new AtomicReference<>("");
        // In this locale, a pattern matches bytes. A line is read as UTF-8, so that bytes which are not show as such.
        var _ = new Program(
                        "find",
                        List.of(
                                content.toString(),
                                "-newermt",
                                LATEST_TIME,
                                "-printf",
                                "T%P\\n",
                                "-o",
                                "-lname",
                                "*[! -~]*",
                                "-printf",
                                "L%P\\0%l\\n"))
                .environment(Map.of("LC_ALL", "C"))
                .background(true)
                .run(line -> {
                    if (line.startsWith("T")) {
                        late.set(line.substring(1));
                    } else if (line.startsWith("L") && line.indexOf('\uFFFD', line.indexOf(0)) > 0) {
                        link.set(line.substring(1, Math.max(1, line.indexOf(0))));
                    }
                });
        var warnings = new ArrayList<String>();
        if (!"".equals(link.get())
                && !Tool.RESTIC.require(SearchPath.ofProcess()).isAtLeast("0.17")) {
            warnings.add("a restore damages links whose target is not UTF-8, such as " + link.get()
                    + ": install restic 0.17 or later");
        }
        if (!"".equals(late.get())) {
            warnings.add("a restore changes times after the year 2262, such as that of " + late.get());
        }
        return ShownText.line(String.join("; ", warnings));
    }
}
