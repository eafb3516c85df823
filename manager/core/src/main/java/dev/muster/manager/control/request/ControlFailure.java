package dev.muster.manager.control.request;

import dev.muster.api.check.SpecFailure;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.Optional;

/** A request that is refused or cannot be served now: nothing changed. The message is for the user, in swarm's words. */
public final class ControlFailure extends RpcFailure {

    public ControlFailure(RpcCode code, String message) {
        super(code, message);
    }

    public static ControlFailure invalid(String message) {
        return new ControlFailure(RpcCode.INVALID_ARGUMENT, message);
    }

    /** Runs a check of a spec, and refuses the request if it fails. The refusal has that failure as its cause. */
    public static void check(Runnable check) {
        try {
            check.run();
        } catch (SpecFailure e) {
            var refusal = new ControlFailure(e.code(), e.text());
            refusal.initCause(e);
            throw refusal;
        }
    }

    /** Refuses the request as invalid if there is a problem. */
    public static void check(Optional<String> problem) {
        if (problem.isPresent()) {
            throw invalid(problem.get());
        }
    }

    public static ControlFailure notFound(String what, String reference) {
        return new ControlFailure(RpcCode.NOT_FOUND, what + " " + reference + " not found");
    }

    public static ControlFailure precondition(String message) {
        return new ControlFailure(RpcCode.FAILED_PRECONDITION, message);
    }

    public static ControlFailure exists(String message) {
        return new ControlFailure(RpcCode.ALREADY_EXISTS, message);
    }

    public static ControlFailure denied(String message) {
        return new ControlFailure(RpcCode.PERMISSION_DENIED, message);
    }

    public static ControlFailure exhausted(String message) {
        return new ControlFailure(RpcCode.RESOURCE_EXHAUSTED, message);
    }

    public static ControlFailure unimplemented(String message) {
        return new ControlFailure(RpcCode.UNIMPLEMENTED, message);
    }

    /**
     * The object was written since the caller read it. Swarm has no error code for this, so clients match on the text.
     */
    public static ControlFailure outOfSequence() {
        return new ControlFailure(RpcCode.UNKNOWN, RpcFailure.VERSION_CONFLICT);
    }

    public static ControlFailure unavailable(String message) {
        return new ControlFailure(RpcCode.UNAVAILABLE, message);
    }
}
