package dev.muster.manager.monitoring.health;

import dev.muster.api.text.LetterCase;

/** A state shown as a shape and a colour, always with a word beside it. */
public enum Mark {
    /** In the desired state. */
    OK,
    /** In progress. */
    RUN,
    /** Working, but below the desired state. */
    WARN,
    /** Not in the desired state, and will not recover by itself. */
    BAD,
    /** Off, or ended. */
    OFF,
    /** Not started yet. */
    NEUTRAL;

    /** Its class in the style sheet. */
    public String css() {
        return LetterCase.lower(name());
    }

    public boolean isTrouble() {
        return this == BAD || this == WARN;
    }
}
