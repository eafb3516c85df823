package dev.muster.worker.runtime.containerd;

import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The message that users read when containerd or an OCI runtime refuses. The reason comes first, because task lists
 * show only the beginning; the failed operation follows. Pure.
 */
final class FailureText {
    /** Each program that passes the error on adds a prefix to the reason. */
    private static final Pattern PASSED_ON = Pattern.compile("(?:failed to create (?:shim )?task(?: for container)?"
            + "|OCI runtime (?:create|exec|start) failed|(?:runc|crun) (?:create|exec) failed|exec failed"
            + "|\\S+ did not terminate successfully|exit status \\d+|unable to start container process"
            + "|error during container init): ");

    private static final String NO_CODE = ": unknown";

    /** A container's full id. Image digests, which have an algorithm prefix, must stay complete. */
    private static final Pattern LONG_ID = Pattern.compile("(?<![:\\w])([0-9a-f]{12})[0-9a-f]{52}\\b");

    /** The most common mistake, as runc and crun word it: a missing program, given by path or by name. */
    private static final List<Pattern> NO_FILE = List.of(
            Pattern.compile("exec: \"(/.+)\": stat /.+: no such file or directory"),
            Pattern.compile("executable file [`'](/.+)[`'] not found(?: in \\$PATH)?(?:: No such file or directory)?"));

    private static final List<Pattern> NO_COMMAND = List.of(
            Pattern.compile("exec: \"(.+)\": executable file not found in \\$PATH"),
            Pattern.compile("executable file [`'](.+)[`'] not found in \\$PATH(?:: No such file or directory)?"));

    private static final Pattern NOT_EXECUTABLE =
            Pattern.compile("exec: \"(.+)\": (?:is a directory: )?permission denied");

    /** The same in the words of crun. Version 1.8 does not name the file. */
    private static final Pattern CRUN_NOT_EXECUTABLE = Pattern.compile(
            "(?:open executable|the path [`'].+[`'] (?:exists but it is not executable|is not a regular file))"
                    + "(?:: (?:Permission denied|Operation not permitted))?");

    private FailureText() {}

    /** A refusal to start a program, in runc's words if it is not executable. Clients choose their exit code by them. */
    static String naming(String program, String words) {
        return CRUN_NOT_EXECUTABLE
                .matcher(words)
                .replaceFirst(Matcher.quoteReplacement("exec: \"" + program + "\": permission denied"));
    }

    /** The reason for the status of a task, with the text of {@link #of}. */
    static Explained explained(String what, String words) {
        var text = of(what, words);
        for (var patterns : List.of(NO_FILE, NO_COMMAND, List.of(NOT_EXECUTABLE))) {
            var code = patterns.contains(NOT_EXECUTABLE) ? Code.COMMAND_NOT_EXECUTABLE : Code.COMMAND_NOT_FOUND;
            for (var pattern : patterns) {
                var found = pattern.matcher(words);
                if (found.find()) {
                    return Explained.of(code, found.group(1), text);
                }
            }
        }
        return Explained.of(Code.OTHER, text);
    }

    /** Why a command does not start in a running container. A missing working directory is not a missing command. */
    static Explained ofExec(String program, String words) {
        var lower = LetterCase.lower(words);
        boolean missing = (lower.contains("not found") || lower.contains("no such file")) && !lower.contains("chdir");
        return Explained.of(missing ? Code.COMMAND_NOT_FOUND : Code.OTHER, program, reason(naming(program, words)));
    }

    /** @param what completes "cannot …" */
    static String of(String what, String words) {
        return reason(words) + ": cannot " + LONG_ID.matcher(what).replaceAll("$1");
    }

    /** The reason without the prefixes of the programs that passed it on. */
    static String reason(String words) {
        var rest = words.endsWith(NO_CODE) ? words.substring(0, words.length() - NO_CODE.length()) : words;
        for (var before = PASSED_ON.matcher(rest); before.lookingAt(); before = PASSED_ON.matcher(rest)) {
            rest = rest.substring(before.end());
        }
        for (var pattern : NO_FILE) {
            rest = pattern.matcher(rest).replaceFirst("`$1` is not in the image");
        }
        for (var pattern : NO_COMMAND) {
            rest = pattern.matcher(rest).replaceFirst("`$1` not found in \\$PATH");
        }
        return LONG_ID.matcher(rest).replaceAll("$1");
    }
}
