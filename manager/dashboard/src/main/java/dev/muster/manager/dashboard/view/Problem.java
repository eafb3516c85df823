package dev.muster.manager.dashboard.view;

import java.util.Map;

/**
 * Something that is not in the desired state.
 *
 * @param name the affected object, with its page
 * @param text the text that follows the name: {@code is down}
 * @param reason a sentence or two
 * @param back the form fields that roll the service back; empty if a rollback would not help
 * @param previous the version after the rollback
 */
public record Problem(
        Age since,
        Mark mark,
        String name,
        String link,
        String text,
        String reason,
        Map<String, String> back,
        String previous) {
    Problem(Age since, Mark mark, String name, String link, String text, String reason) {
        this(since, mark, name, link, text, reason, Map.of(), "");
    }
}
