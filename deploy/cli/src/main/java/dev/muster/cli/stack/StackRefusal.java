package dev.muster.cli.stack;

import dev.muster.cli.transport.DaemonFailure;
import dev.muster.stack.convert.Places;
import dev.muster.stack.document.Position;
import java.util.Optional;

/** Explains why the cluster refuses a stack, with the place in the files of the stack. */
final class StackRefusal {

    private StackRefusal() {}

    static String explain(DaemonFailure refusal, Places places) {
        Optional<Position> at = places.of(refusal.daemonMessage());
        return at.map(place -> place + ": " + refusal.daemonMessage()).orElse(String.valueOf(refusal.getMessage()));
    }
}
