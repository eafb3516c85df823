package dev.muster.api.channel;

import dev.muster.api.CallEnd;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.util.Arrays;

/** A call to a node has ended without success. */
public final class CallFailure extends IOException {

    private final RpcCode code;

    CallFailure(RpcCode code, String message) {
        super(message);
        this.code = code;
    }

    /** A code of a later version counts as unknown. */
    public static CallFailure of(CallEnd end) {
        var code = Arrays.stream(RpcCode.values()).filter(known -> known.name().equals(end.getCode()));
        return new CallFailure(code.findAny().orElse(RpcCode.UNKNOWN), end.getError());
    }

    public RpcCode code() {
        return code;
    }

    /** The reason, for the user. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
