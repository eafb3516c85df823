package dev.muster.worker.build;

import dev.muster.dockerfile.BuildahVersion;
import dev.muster.host.Program;
import dev.muster.worker.storage.WorkFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs buildah for one build. Each run has its own namespaces for processes and mounts, so the kernel removes both
 * when it ends, however it ends.
 *
 * @param job the directory of this build
 * @param watch runs each second, and ends buildah by throwing
 */
record Buildah(BuildCache cache, Path job, Runnable watch) {
    /** The error has the whole command of its step. */
    private static final int KEPT_CHARACTERS = 64 << 10;

    private static final List<String> PREFIX = List.of(("--pid --kill-child --mount-proc --propagation=slave nice -n 10"
                    + " buildah --storage-driver=overlay --cgroup-manager=cgroupfs")
            .split(" "));

    boolean has(String imageId) throws IOException, InterruptedException {
        return program(List.of("inspect", "--type=image", imageId)).stream(_ -> {}, _ -> {}, watch)
                        .code()
                == 0;
    }

    BuildahVersion version() throws IOException, InterruptedException {
        var output = new StringBuilder();
        run(List.of("--version"), output::append, _ -> {});
        return BuildahVersion.parse(output.toString());
    }

    void run(String... arguments) throws IOException, InterruptedException {
        run(List.of(arguments), _ -> {}, _ -> {});
    }

    /** Fails with buildah's last error. */
    void run(List<String> arguments, Consumer<String> output, Consumer<String> errors)
            throws IOException, InterruptedException {
        var last = new StringBuilder();
        int code = program(arguments).stream(
                        output,
                        errors.andThen(text -> {
                            last.append(text);
                            last.delete(0, Math.max(0, last.length() - KEPT_CHARACTERS));
                        }),
                        watch)
                .code();
        if (code != 0) {
            var text = "\n" + last.toString().strip();
            int start = text.lastIndexOf("\nError: ");
            var error = text.substring(start < 0 ? text.lastIndexOf('\n') + 1 : start + "\nError: ".length());

            throw new WorkFailure("buildah exited with code " + code + ": " + error);
        }
    }

    private Program program(List<String> arguments) throws IOException {
        var all = new ArrayList<>(PREFIX);
        all.add("--root=" + cache.storage());
        all.add("--runroot=" + job.resolve("run"));
        all.addAll(arguments);
        return new Program("unshare", all)
                .directory(job)
                .environment(Map.of(
                        "TMPDIR", Files.createDirectories(cache.temporary()).toString(), "HOME", job.toString()));
    }
}
