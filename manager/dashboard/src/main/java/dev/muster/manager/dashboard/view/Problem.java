package dev.muster.manager.dashboard.view;

import java.util.List;

/**
 * Something that is not in the desired state.
 *
 * @param name the affected object, with its page
 * @param text the text that follows the name: {@code is down}
 * @param reason a sentence or two
 * @param task the task whose last log line is shown; empty if none is
 */
public record Problem(
        Age since, Mark mark, String name, String link, String text, String reason, List<Fix> fixes, String task) {
    Problem withoutLine() {
        return new Problem(since, mark, name, link, text, reason, fixes, "");
    }
}
