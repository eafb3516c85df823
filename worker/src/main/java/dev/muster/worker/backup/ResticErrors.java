package dev.muster.worker.backup;

import dev.muster.api.Repository;
import dev.muster.worker.storage.WorkFailure;
import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the text of restic's errors what is wrong: before 0.17 all of them have the same exit code. */
final class ResticErrors {
    /** What users must do something about. The first that matches counts. */
    enum Cause {
        /** The password opens no key of the repository. */
        PASSWORD("wrong password or no key found"),
        /** Another run excludes this one. */
        LOCKED("repository is already locked"),
        /** The target's disk or quota, or this node's disk. */
        FULL("no space left|insufficient storage|quota ?exceeded|storage ?full|cap exceeded"),
        /** The target refuses the login. */
        CREDENTIALS("unauthorized|forbidden|access ?denied|access key id|signature|permission denied"
                + " \\(|authenticationfailed"),
        /** The target does not answer, or only with errors. */
        AWAY("dial tcp|connection (refused|reset|lost)|timeout|timed out|no route to host|could not"
                + " resolve|\\(50[0-4]\\)"),
        /** The target answers, and has no repository. */
        MISSING("(unable to open config file|Stat\\(<config/>\\))[^;]*(no such file|does not exist|not ?found)"),
        /** Only restic's own words can tell. */
        OTHER("");

        private final Pattern pattern;

        Cause(String pattern) {
            this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
        }
    }

    private static final Pattern SECRET = Pattern.compile("SECRET|PASSWORD|KEY|TOKEN|SAS");
    private static final Pattern HARMLESS =
            Pattern.compile("no such file|\"Err\":2}|\"during\":\"scan\"|at least one source file");
    private static final Pattern ITEM = Pattern.compile("\"item\":\"[^\"]*?(_data/[^\"]*)\"");

    private ResticErrors() {}

    /** The address is left out, because its words mean nothing. */
    static Cause cause(String errors, Repository repository) {
        var text = errors.replace(repository.getAddress().replaceFirst(".*://[^/]*", ""), "");
        return Stream.of(Cause.values())
                .filter(cause -> cause.pattern.matcher(text).find())
                .findFirst()
                .orElseThrow();
    }

    /** @param local whether a full disk is this node's */
    static WorkFailure failure(Cause cause, String errors, Repository repository, boolean local) {
        var address = repository.getAddress();
        var words = switch (cause) {
            case PASSWORD -> "wrong password for the repository " + address;
            case LOCKED -> "the repository " + address + " is still locked by another restic process";
            case FULL -> local ? "the disk of this node is full" : "the backup target " + address + " is full";
            case CREDENTIALS -> "the backup target " + address + " rejects the credentials";
            case AWAY -> "the backup target " + address + " cannot be reached, or does not work";
            case MISSING ->
                "there is no repository at " + address
                        + (address.startsWith("/") ? ": is the directory mounted on this node?" : "");
            case OTHER -> "restic failed with the repository " + address;
        };
        boolean plain = errors.isEmpty() || cause == Cause.PASSWORD || cause == Cause.MISSING;
        return new WorkFailure(plain ? words : words + " (" + hidden(telling(cause, errors), repository) + ")");
    }

    /**
     * Whether a backup lacks only files that were deleted meanwhile, as happens in a volume that is in use. restic 0.14
     * gives at most the number of ENOENT, so the files are looked for.
     */
    static boolean onlyVanished(String errors, Path directory) {
        return Stream.of(errors.split("; ", -1))
                .allMatch(line -> HARMLESS.matcher(line).find()
                        || ITEM.matcher(line)
                                .results()
                                .anyMatch(item -> !new File(directory.toFile(), item.group(1)).exists()));
    }

    /** restic repeats an error with each attempt, and ends some with a stack trace. */
    private static String telling(Cause cause, String errors) {
        return cause == Cause.OTHER
                ? errors
                : Stream.of(errors.split("; ", -1))
                        .filter(cause.pattern.asPredicate())
                        .reduce((_, last) -> last)
                        .orElse(errors);
    }

    private static String hidden(String errors, Repository repository) {
        var shown = errors;
        for (var variable : repository.getVariablesMap().entrySet()) {
            if (SECRET.matcher(variable.getKey()).find() && !variable.getValue().isEmpty()) {
                shown = shown.replace(variable.getValue(), "***").replace(Restic.encoded(variable.getValue()), "***");
            }
        }
        return shown;
    }
}
