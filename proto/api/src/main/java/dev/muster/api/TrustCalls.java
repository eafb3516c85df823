package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about images that must be signed. */
public final class TrustCalls {
    private TrustCalls() {}

    public static Call<SetTrustRuleRequest, SetTrustRuleResponse> set() {
        return ControlCalls.call(
                "SetTrustRule",
                UserRole.ADMIN,
                ObjectType.REGISTRY,
                SetTrustRuleRequest.parser(),
                SetTrustRuleResponse.parser());
    }

    public static Call<ListTrustRulesRequest, ListTrustRulesResponse> list() {
        return ControlCalls.call(
                "ListTrustRules",
                UserRole.VIEWER,
                ObjectType.REGISTRY,
                ListTrustRulesRequest.parser(),
                ListTrustRulesResponse.parser());
    }

    public static Call<RemoveTrustRuleRequest, RemoveTrustRuleResponse> remove() {
        return ControlCalls.call(
                "RemoveTrustRule",
                UserRole.ADMIN,
                ObjectType.REGISTRY,
                RemoveTrustRuleRequest.parser(),
                RemoveTrustRuleResponse.parser());
    }
}
