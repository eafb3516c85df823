package dev.muster.manager.dashboard;

import java.util.Map;

/** The result of an action. */
sealed interface Outcome {

    /** The action succeeded. {@code path} and {@code fields} undo it, and are empty if it cannot be undone. */
    record Done(String message, String undoLabel, String path, Map<String, String> fields) implements Outcome {
        /** For a form that was sent untouched. */
        static final Done NO_CHANGE = new Done("This changes nothing.");

        Done(String message) {
            this(message, "", "", Map.of());
        }
    }

    /** HTML to show: a part of the page, or information that the user needs now. */
    record Html(String html) implements Outcome {}
}
