package dev.muster.cli.progress;

import java.util.List;
import java.util.Optional;

/**
 * The lines to show, and the state of the wait.
 *
 * @param lines a title and a text each, redrawn in place
 * @param converged whether all desired tasks run
 * @param end the result of the wait, if it is over
 */
record View(List<Line> lines, boolean converged, Optional<End> end) {

    record Line(String title, String text) {}

    /** The result of a wait: success or an error. */
    sealed interface End {
        record Done(String message) implements End {}

        /** Nothing has failed, but a person must act. The message says how, and is printed even without progress. */
        record Held(String message) implements End {}

        /**
         * It is useless to wait longer.
         *
         * @param task the task whose last lines of output may explain the failure, if there is one
         */
        record Failed(String message, Optional<String> task) implements End {}
    }
}
