package dev.muster.manager.dashboard;

import gg.jte.html.OwaspHtmlTemplateOutput;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The result of an action. */
sealed interface Outcome {

    /**
     * The action succeeded. {@code path} and {@code fields} undo it, and are empty if it cannot be undone.
     *
     * @param next the page that the browser goes to; empty if it stays
     */
    record Done(String message, String undoLabel, String path, Map<String, String> fields, String next)
            implements Outcome {
        /** For a form that was sent untouched. */
        static final Done NO_CHANGE = new Done("This changes nothing.");

        Done(String message) {
            this(message, "", "", Map.of());
        }

        Done(String message, String undoLabel, String path, Map<String, String> fields) {
            this(message, undoLabel, path, fields, "");
        }

        Done withWarnings(List<String> warnings) {
            return warnings.isEmpty()
                    ? this
                    : new Done(message + " Warning: " + String.join("; ", warnings), undoLabel, path, fields, next);
        }

        Done thenGoTo(String address) {
            return new Done(message, undoLabel, path, fields, address);
        }
    }

    /** HTML to show: a part of the page, or information that the user needs now. */
    record Html(String html) implements Outcome {
        static Html of(Consumer<OwaspHtmlTemplateOutput> template) {
            return new Html(Pages.write(template));
        }
    }
}
