package dev.muster.api;

import dev.muster.api.Reason.Code;
import java.util.List;
import java.util.stream.Stream;

/** A reason for programs with its text for people. Statuses are read and written through it, so the two stay together. */
public record Explained(Reason reason, String text) {
    public static final Explained NONE = new Explained(Reason.getDefaultInstance(), "");

    public static Explained of(Code code, String text) {
        return new Explained(Reason.newBuilder().setCode(code).build(), text);
    }

    public static Explained of(Code code, String subject, String text) {
        return of(code, subject.isEmpty() ? List.of() : List.of(subject), text);
    }

    public static Explained of(Code code, List<String> subjects, String text) {
        return new Explained(
                Reason.newBuilder().setCode(code).addAllSubjects(subjects).build(), text);
    }

    public static Explained of(Task task) {
        return of(task.getStatus());
    }

    public static Explained of(TaskStatus status) {
        return ofError(status.getReason(), status.getErr());
    }

    public static Explained of(Endpoint endpoint) {
        return ofError(endpoint.getReason(), endpoint.getErr());
    }

    public static Explained of(UpdateStatus status) {
        return new Explained(status.getReason(), status.getMessage());
    }

    /** Why the managers have rolled back by themselves. */
    public static Explained ofRollback(UpdateStatus status) {
        return ofError(status.getRollbackReason(), status.getRollbackCause());
    }

    /** An error without a code counts as {@code OTHER}, whatever its text says. */
    private static Explained ofError(Reason reason, String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        return reason.getCode() == Code.NONE ? of(Code.OTHER, text) : new Explained(reason, text);
    }

    public Code code() {
        return reason.getCode();
    }

    /** The first one; empty if there is none. */
    public String subject() {
        return reason.getSubjectsCount() == 0 ? "" : reason.getSubjects(0);
    }

    /** The last line with words of a subject that is a program's output. Tools such as curl print their progress first. */
    public String lastLine() {
        // Nodes write line breaks as escapes.
        return Stream.of(subject().split("\\R|\\\\[rn]", -1))
                .filter(line -> line.chars().anyMatch(Character::isLetter))
                .reduce((_, later) -> later)
                .orElse(subject())
                .strip();
    }

    public boolean is(Code... codes) {
        return List.of(codes).contains(code());
    }

    public Explained withText(String other) {
        return new Explained(reason, other);
    }

    /** Writes it as the task's error. */
    public TaskStatus.Builder into(TaskStatus.Builder status) {
        return text.isEmpty()
                ? status.clearErr().clearReason()
                : status.setErr(text).setReason(reason);
    }

    /** Writes it as the update's message. */
    public UpdateStatus.Builder into(UpdateStatus.Builder status) {
        return (is(Code.NONE) ? status.clearReason() : status.setReason(reason)).setMessage(text);
    }
}
