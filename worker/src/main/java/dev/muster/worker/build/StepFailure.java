package dev.muster.worker.build;

import java.util.Optional;
import java.util.regex.Pattern;

/** A RUN step that has ended with an error. The message is Docker's, because scripts look for it. */
public final class StepFailure extends RuntimeException {

    private static final Pattern ERROR = Pattern.compile("(?s)building at STEP \"RUN (?:--\\S++ ){0,100}(.*)\": "
            + "(?:while running runtime: )?exit status (\\d{1,3})");

    private final int code;

    private StepFailure(String command, int code) {
        super("The command '" + command + "' returned a non-zero code: " + code);
        this.code = code;
    }

    /** The failure of a step of this Dockerfile; empty if buildah's error is about something else. */
    static Optional<StepFailure> of(String error, String dockerfile) {
        var found = ERROR.matcher(error);
        if (!found.find()) {
            return Optional.empty();
        }
        // The error shows a list of arguments as it shows a line for the shell, and does not name that shell.
        var shell = dockerfile.contains(found.group(1) + "\n") ? "/bin/sh -c " : "";
        return Optional.of(new StepFailure(shell + found.group(1), Integer.parseInt(found.group(2))));
    }

    /** The command's exit code. */
    public int code() {
        return code;
    }
}
