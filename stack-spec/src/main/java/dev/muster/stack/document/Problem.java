package dev.muster.stack.document;

import java.util.Optional;

/**
 * One error in a document: its position, its message, and a hint about what was expected or may help. The hint is empty
 * if the message is enough.
 *
 * @param missing what the user has to give to solve it, if that is all that is wrong
 */
public record Problem(Position at, String message, String hint, Optional<Missing> missing) {

    public sealed interface Missing {}

    public record MissingFile(String path) implements Missing {}

    public record MissingVariable(String name) implements Missing {}

    public Problem(Position at, String message, String hint) {
        this(at, message, hint, Optional.empty());
    }

    public boolean lacks(Missing input) {
        return missing.equals(Optional.of(input));
    }

    /** {@code FILE:LINE:COLUMN: MESSAGE (HINT)}. */
    @Override
    public String toString() {
        return at + ": " + message + (hint.isEmpty() ? "" : " (" + hint + ")");
    }
}
