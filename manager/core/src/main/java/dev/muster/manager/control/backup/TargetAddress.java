package dev.muster.manager.control.backup;

import dev.muster.api.BackupTarget;
import dev.muster.api.Repository;
import dev.muster.manager.control.request.ControlFailure;
import java.util.Map;
import java.util.regex.Pattern;

/** The address of a backup target, below which its two repositories are. Throws {@link ControlFailure} for a wrong one. */
public record TargetAddress(String text) {
    private static final int MAX_LENGTH = 1000;
    private static final Pattern WITH_PASSWORD = Pattern.compile("://[^/@]*:.*@");

    /** ssh would take a user or host that begins with a dash for an option. */
    private static final Pattern KNOWN =
            Pattern.compile("/.*|s3:(https?://)?[^/:]+(:\\d+)?/[^/].*|rest:https?://[^/?#][^?#]*"
                    + "|sftp:(?!.*@-)(//\\w[^/]*/.+|\\w[^/:]*:.*)|(b2|azure):\\w[^/:]*:.*");

    public TargetAddress {
        if (text.length() <= MAX_LENGTH && WITH_PASSWORD.matcher(text).find()) {
            throw ControlFailure.invalid(
                    "the address must not contain a password: put it in the credentials, as RESTIC_REST_USERNAME and"
                            + " RESTIC_REST_PASSWORD for a REST server");
        }
        if (text.length() > MAX_LENGTH
                || text.chars().anyMatch(Character::isISOControl)
                || !KNOWN.matcher(text).matches()) {
            throw ControlFailure.invalid(
                    "the address of a backup target must look like s3:https://HOST/BUCKET, sftp:USER@HOST:/PATH,"
                            + " rest:https://HOST/PATH, b2:BUCKET:PATH, azure:CONTAINER:/PATH or /DIRECTORY");
        }
    }

    public Repository volumes(String password, Map<String, String> variables) {
        return repository("volumes", password, variables);
    }

    public Repository state(String password, Map<String, String> variables) {
        return repository("state", password, variables);
    }

    /** Whether the target has this address, with or without a slash at its end. */
    public boolean isOf(BackupTarget target) {
        return below("state").equals(target.getState().getAddress());
    }

    /** The same for the address of a target, which is empty if there is none. */
    public boolean isAt(String address) {
        return !address.isEmpty() && below("state").equals(new TargetAddress(address).below("state"));
    }

    private Repository repository(String name, String password, Map<String, String> variables) {
        if (password.isBlank() || password.chars().anyMatch(Character::isISOControl)) {
            throw ControlFailure.invalid("the " + name + " password must be one line of text");
        }
        return Repository.newBuilder()
                .setAddress(below(name))
                .setPassword(password)
                .putAllVariables(variables)
                .build();
    }

    private String below(String name) {
        boolean separated = text.endsWith("/") || (text.endsWith(":") && !text.startsWith("azure:"));
        return text + (separated ? "" : "/") + name;
    }
}
