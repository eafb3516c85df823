package dev.muster.manager.service.placement;

import dev.muster.api.Node;
import dev.muster.api.check.ConstraintSyntax;
import java.util.ArrayList;
import java.util.List;

/** The placement constraints of a service: a node must meet all of them. */
public record Constraints(List<Constraint> all, boolean readable) {
    private static final Constraints NONE = new Constraints(List.of(), true);

    public Constraints {
        all = List.copyOf(all);
    }

    /** Constraints that were validated when they were stored; should one be unreadable all the same, no node fits. */
    public static Constraints of(List<String> expressions) {
        if (expressions.isEmpty()) {
            return NONE;
        }
        var read = new ArrayList<Constraint>(expressions.size());
        for (var expression : expressions) {
            if (ConstraintSyntax.problem(expression).isPresent()) {
                return new Constraints(List.of(), false);
            }
            read.add(Constraint.split(expression));
        }
        return new Constraints(read, true);
    }

    public boolean matches(Node node) {
        if (!readable) {
            return false;
        }
        for (var constraint : all) {
            if (!constraint.matches(node)) {
                return false;
            }
        }
        return true;
    }
}
