package dev.muster.manager.dashboard;

import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.function.Function;

/**
 * The plan of a rollback for its dialog. If content of that time is gone, it is the plan with today's content, whose
 * warnings say what is gone.
 *
 * @param current whether it is the plan with today's content
 */
record RollbackPlan<T>(T plan, boolean current) {
    /** The form's field that asks for today's content, if it is {@code true}. */
    static final String CURRENT = "current";

    /** A refusal for any other reason comes again from the second attempt. */
    static <T> RollbackPlan<T> of(Function<Boolean, T> planner) {
        try {
            return new RollbackPlan<>(planner.apply(false), false);
        } catch (RpcFailure failure) {
            if (failure.code() != RpcCode.FAILED_PRECONDITION) {
                throw failure;
            }
            return new RollbackPlan<>(planner.apply(true), true);
        }
    }

    static boolean isCurrent(Form form) {
        return form.has(CURRENT) && form.text(CURRENT).equals("true");
    }
}
