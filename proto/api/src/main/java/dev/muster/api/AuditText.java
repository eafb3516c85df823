package dev.muster.api;

import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.stream.Collectors;

/** The parts of an audit entry as people read them: the same in the command, the dashboard and the log. Pure. */
public final class AuditText {
    private static final int MAX_LENGTH = 300;

    private AuditText() {}

    /** Shortens a name or a detail to the length that an entry may have. */
    public static String shortened(String text) {
        return text.codePointCount(0, text.length()) > MAX_LENGTH
                ? text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…"
                : text;
    }

    /** {@code run job} for the action {@code RunJob}. */
    public static String actionWords(AuditEntry entry) {
        return LetterCase.lower(entry.getAction().replaceAll("(?<=[a-z])(?=[A-Z])", " "));
    }

    public static String from(AuditEntry entry) {
        if (entry.getCategory() == AuditEntry.Category.AUTOMATIC) {
            return "automatic";
        }
        return entry.getActor().getAddress().isEmpty()
                ? "local"
                : entry.getActor().getAddress();
    }

    /** Such as {@code service web, node elm}. */
    public static String objects(AuditEntry entry) {
        return entry.getSubjectsList().stream()
                .map(subject ->
                        type(subject) + " " + (subject.getName().isEmpty() ? subject.getId() : subject.getName()))
                .collect(Collectors.joining(", "));
    }

    /** Such as {@code service}. */
    public static String type(AuditSubject subject) {
        return subject.getType().isEmpty()
                ? LetterCase.word(subject.getKind(), "KIND_").replace('_', ' ')
                : subject.getType();
    }

    public static String result(AuditEntry entry) {
        return entry.getResult().isEmpty() ? "done" : entry.getResult();
    }

    /** The names by which a filter finds the entry's actor. Entries of this action name the managers in either way. */
    public static List<String> actorNames(AuditEntry entry) {
        return entry.getAction().equals("EndStorageOperation")
                ? List.of("muster", "cluster")
                : List.of(entry.getActor().getName());
    }

    /** The names by which a filter finds the entry's action. The entry of a refused deploy can have either name. */
    public static List<String> actionNames(AuditEntry entry) {
        var deploy = List.of("ApplyStack", "Deploy");
        return deploy.contains(entry.getAction()) ? deploy : List.of(entry.getAction());
    }
}
