package dev.muster.stack;

import dev.muster.api.StackSpec;
import dev.muster.stack.convert.Builds;
import dev.muster.stack.convert.Places;
import dev.muster.stack.document.Problem;
import java.util.List;

/**
 * The result of reading stack files. Warnings are for the user; each begins with the place or object that it is about.
 */
public sealed interface StackResult {

    /**
     * The specs to deploy.
     *
     * @param places finds the position in the files for the cluster's messages about the specs
     * @param set,unset the variables that the files use: those with a value that is not empty, and the others
     */
    record Parsed(
            StackSpec specs, List<String> warnings, Places places, Builds builds, List<String> set, List<String> unset)
            implements StackResult {
        public Parsed {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * The merged files, in their normal form.
     *
     * @param refused the problems that prevent a deployment of these files
     */
    record Rendered(String yaml, List<String> warnings, List<Problem> refused) implements StackResult {
        public Rendered {
            warnings = List.copyOf(warnings);
            refused = List.copyOf(refused);
        }
    }

    /** At least one problem, in the order found. */
    record Invalid(List<Problem> problems) implements StackResult {
        public Invalid {
            problems = List.copyOf(problems);
        }
    }
}
