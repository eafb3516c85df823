package dev.muster.manager.dashboard.view.settings;

import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of backup targets, with the credentials that restic takes for each. */
public enum TargetKind {
    S3(
            "S3",
            "s3:",
            "s3:https://HOST/BUCKET",
            "",
            new Variable("AWS_ACCESS_KEY_ID", "Access key ID"),
            new Variable("AWS_SECRET_ACCESS_KEY", "Secret access key"),
            new Variable("AWS_DEFAULT_REGION", "Region (optional)"),
            new Variable("AWS_SESSION_TOKEN", "Session token (optional)")),
    REST(
            "REST",
            "rest:",
            "rest:https://HOST/PATH",
            "",
            new Variable("RESTIC_REST_USERNAME", "User"),
            new Variable("RESTIC_REST_PASSWORD", "Password")),
    SFTP(
            "SFTP",
            "sftp:",
            "sftp:USER@HOST:/PATH",
            "On every node, root must be able to log in there with ssh, without a prompt."),
    DIRECTORY("Directory", "", "/mnt/backups", "Every node must have the same shared directory mounted there."),
    B2(
            "B2",
            "b2:",
            "b2:BUCKET:PATH",
            "",
            new Variable("B2_ACCOUNT_ID", "Account ID"),
            new Variable("B2_ACCOUNT_KEY", "Account key")),
    AZURE(
            "Azure",
            "azure:",
            "azure:CONTAINER:/PATH",
            "",
            new Variable("AZURE_ACCOUNT_NAME", "Account name"),
            new Variable("AZURE_ACCOUNT_KEY", "Account key"),
            new Variable("AZURE_ACCOUNT_SAS", "Or a SAS token"),
            new Variable("AZURE_ENDPOINT_SUFFIX", "Endpoint suffix (optional)"));

    public record Variable(String key, String label) {
        /** Whether it is hidden while it is typed. */
        public boolean isPassword() {
            return key.matches(".*_(KEY|TOKEN|PASSWORD|SAS)");
        }
    }

    private final String label;
    private final String prefix;
    private final String example;
    private final String warning;

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be changed.
    private final List<Variable> variables;

    TargetKind(String label, String prefix, String example, String warning, Variable... variables) {
        this.label = label;
        this.prefix = prefix;
        this.example = example;
        this.warning = warning;
        this.variables = List.of(variables);
    }

    public static Optional<TargetKind> of(String address) {
        return Stream.of(values())
                .filter(kind -> address.startsWith(kind == DIRECTORY ? "/" : kind.prefix))
                .findFirst();
    }

    /** Adds the prefix to an address that has none. */
    public String address(String typed) {
        return of(typed).isPresent() ? typed : prefix + typed;
    }

    public String word() {
        return LetterCase.lower(name());
    }

    public String label() {
        return label;
    }

    public String example() {
        return example;
    }

    /** What the managers cannot check; empty if there is nothing. */
    public String warning() {
        return warning;
    }

    public List<Variable> variables() {
        return variables;
    }
}
