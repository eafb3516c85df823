package dev.muster.cli.command;

import dev.muster.cli.transport.DaemonFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs a command on several objects. After an error with one object, the others are still processed. */
public final class EachOf {

    private EachOf() {}

    /** As {@link #run}, and prints each operand for which the action succeeds. */
    public static void echo(Invocation invocation, Consumer<String> action) {
        run(invocation, action.andThen(invocation::print));
    }

    /** Runs the action for each operand; fails at the end with all error messages, one per line. */
    public static void run(Invocation invocation, Consumer<String> action) {
        List<String> messages = new ArrayList<>();
        for (String name : invocation.operands()) {
            try {
                action.accept(name);
            } catch (DaemonFailure | CommandFailure failure) {
                messages.add(failure.getMessage());
            }
        }
        CommandFailure.throwIfAny(messages);
    }
}
