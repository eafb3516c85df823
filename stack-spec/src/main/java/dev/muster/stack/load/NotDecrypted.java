package dev.muster.stack.load;

import java.io.IOException;
import java.util.Set;

/** A file is encrypted, and could not be decrypted. The message says why, and what to do. */
public final class NotDecrypted extends IOException {
    private final transient Set<String> variables;

    public NotDecrypted(String reason, Set<String> variables) {
        super(reason);
        this.variables = Set.copyOf(variables);
    }

    /** The names that the file sets; empty if they are not known. */
    public Set<String> variables() {
        return variables;
    }
}
