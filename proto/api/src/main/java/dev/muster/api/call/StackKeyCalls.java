package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.ObjectType.STACK;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.OPERATOR;

import dev.muster.api.DecryptFileRequest;
import dev.muster.api.DecryptFileResponse;
import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.GetStackKeyResponse;
import dev.muster.api.RetireStackKeysRequest;
import dev.muster.api.RetireStackKeysResponse;
import dev.muster.api.RotateStackKeysRequest;
import dev.muster.api.RotateStackKeysResponse;
import dev.muster.rpc.Call;

/** The calls of the control API about the encrypted files of stacks. */
public final class StackKeyCalls {
    private StackKeyCalls() {}

    public static Call<GetStackKeyRequest, GetStackKeyResponse> get() {
        return call("GetStackKey", OPERATOR, STACK, GetStackKeyRequest.parser(), GetStackKeyResponse.parser());
    }

    public static Call<RotateStackKeysRequest, RotateStackKeysResponse> rotate() {
        return call(
                "RotateStackKeys", ADMIN, OBJECT, RotateStackKeysRequest.parser(), RotateStackKeysResponse.parser());
    }

    public static Call<RetireStackKeysRequest, RetireStackKeysResponse> retire() {
        return call(
                "RetireStackKeys", ADMIN, OBJECT, RetireStackKeysRequest.parser(), RetireStackKeysResponse.parser());
    }

    public static Call<DecryptFileRequest, DecryptFileResponse> decrypt() {
        return call("DecryptFile", OPERATOR, STACK, DecryptFileRequest.parser(), DecryptFileResponse.parser());
    }
}
