package dev.muster.manager.notify;

/** The condition of one object in one topic. Texts follow the object's name: {@code is down}. */
sealed interface Finding {
    /** Neither failed nor known to work, as during another attempt. A reported failure stays open. */
    Finding UNDECIDED = new Undecided();

    Finding REMOVED = new Ended("was removed");

    /** A failure of another attempt gets a message of its own. */
    record Failed(String subject, String text, String attempt) implements Finding {
        Failed(String subject, String text) {
            this(subject, text, "");
        }
    }

    /** Ends a reported failure, if there is one. */
    record Ended(String text) implements Finding {}

    record Undecided() implements Finding {}

    /** Failed if there is an error. */
    static Finding of(String subject, String failed, String error, String recovered) {
        return error.isEmpty() ? new Ended(recovered) : new Failed(subject, failed + ": " + error);
    }
}
