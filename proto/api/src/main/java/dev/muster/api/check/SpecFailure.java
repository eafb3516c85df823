package dev.muster.api.check;

import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;

/** A spec that no cluster accepts. The message is for the user. */
public final class SpecFailure extends RpcFailure {

    SpecFailure(RpcCode code, String message) {
        super(code, message);
    }

    static SpecFailure invalid(String message) {
        return new SpecFailure(RpcCode.INVALID_ARGUMENT, message);
    }

    /** A swarm feature that this version lacks. It is refused explicitly, never ignored. */
    static SpecFailure notYet(String what) {
        return new SpecFailure(RpcCode.UNIMPLEMENTED, what + ": not supported yet");
    }
}
