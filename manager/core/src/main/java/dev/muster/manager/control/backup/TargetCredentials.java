package dev.muster.manager.control.backup;

import com.google.protobuf.ByteString;
import dev.muster.api.text.FileText;
import dev.muster.manager.control.request.ControlFailure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the credentials of a backup target: lines KEY=VALUE, as shells and editors keep them. Pure. */
public final class TargetCredentials {
    /** Others would make restic run programs or read files, as root and on every node. */
    private static final List<String> ALLOWED = List.of(
            "AWS_ACCESS_KEY_ID",
            "AWS_SECRET_ACCESS_KEY",
            "AWS_SESSION_TOKEN",
            "AWS_DEFAULT_REGION",
            "AWS_REGION",
            "RESTIC_REST_USERNAME",
            "RESTIC_REST_PASSWORD",
            "B2_ACCOUNT_ID",
            "B2_ACCOUNT_KEY",
            "AZURE_ACCOUNT_NAME",
            "AZURE_ACCOUNT_KEY",
            "AZURE_ACCOUNT_SAS",
            "AZURE_ENDPOINT_SUFFIX");

    private static final int MAX_BYTES = 16 * 1024;
    private static final Pattern LINE = Pattern.compile("(?:export\\s++)?(\\w++)\\s*+=\\s*+(\\P{Cc}*+)");
    private static final Pattern QUOTED = Pattern.compile("([\"'])(.*?)\\1(?:\\s++#.*)?");

    private TargetCredentials() {}

    /** Throws {@link ControlFailure}, whose message quotes nothing of the text. */
    public static Map<String, String> parse(ByteString saved) {
        if (saved.size() > MAX_BYTES) {
            throw ControlFailure.invalid("the credentials are larger than 16 kB: they must be lines KEY=VALUE");
        }
        var variables = new TreeMap<String, String>();
        var lines = decoded(saved).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            var line = LINE.matcher(lines.get(i));
            if (!line.matches() || !ALLOWED.contains(line.group(1))) {
                throw ControlFailure.invalid(
                        "line " + (i + 1) + " of the credentials must be KEY=VALUE, with one of these keys: "
                                + String.join(", ", ALLOWED));
            }
            var quoted = QUOTED.matcher(line.group(2));
            variables.put(
                    line.group(1),
                    quoted.matches()
                            ? quoted.group(2)
                            : line.group(2).replaceFirst(" #.*", "").strip());
        }
        return variables;
    }

    /** Sets single variables. An empty value removes one. */
    static Map<String, String> with(Map<String, String> credentials, Map<String, String> changes) {
        var variables = new TreeMap<>(credentials);
        changes.forEach((key, value) -> {
            if (!ALLOWED.contains(key)) {
                throw ControlFailure.invalid("the credentials can have only these keys: " + String.join(", ", ALLOWED));
            }
            if (value.length() > MAX_BYTES || value.chars().anyMatch(Character::isISOControl)) {
                throw ControlFailure.invalid(key + " must be one line of at most 16 kB");
            }
            variables.compute(key, (_, _) -> value.isEmpty() ? null : value);
        });
        return variables;
    }

    private static String decoded(ByteString saved) {
        try {
            return FileText.decode(saved.toByteArray());
        } catch (FileText.NotText failure) {
            throw ControlFailure.invalid("cannot read the credentials: " + failure.getMessage());
        }
    }
}
