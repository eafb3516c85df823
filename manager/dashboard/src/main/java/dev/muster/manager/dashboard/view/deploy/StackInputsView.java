package dev.muster.manager.dashboard.view.deploy;

import dev.muster.manager.dashboard.view.Query;
import java.util.List;

/** The editor's fields for the files and variables that stack files name. It has no contents and no values. */
public record StackInputsView(List<Input> files, List<Input> variables) {

    /** Where the content or value comes from. */
    public enum Source {
        /** From this form. */
        GIVEN,
        /** From the cluster. */
        KEPT,
        /** The cluster has a value, and the user removes it. */
        REMOVED,
        /** There is none, and the stack cannot be deployed without. */
        NEEDED,
        /** There is none, and it may stay so. */
        NONE
    }

    /**
     * A file or a variable.
     *
     * @param key the absolute path, or the variable's name
     * @param label the path from the stack's directory, or the variable's name
     * @param problem why the file cannot be decrypted; empty if there is none
     */
    public record Input(String key, String label, Source source, String problem) {
        public String status(String none) {
            return switch (source) {
                case GIVEN -> "new";
                case KEPT -> "kept";
                case REMOVED -> "will be removed";
                case NEEDED -> "needed";
                case NONE -> none;
            };
        }

        /** The key, as part of an element's id. */
        public String id() {
            return Query.encoded(key);
        }

        public boolean removable() {
            return source == Source.KEPT || source == Source.REMOVED;
        }
    }
}
