package dev.muster.api;

import static dev.muster.api.ControlCalls.call;
import static dev.muster.rpc.ObjectType.REGISTRY;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.rpc.Call;

/** The calls of the control API about images that must be signed. */
public final class TrustCalls {
    private TrustCalls() {}

    public static Call<SetTrustRuleRequest, SetTrustRuleResponse> set() {
        return call("SetTrustRule", ADMIN, REGISTRY, SetTrustRuleRequest.parser(), SetTrustRuleResponse.parser());
    }

    public static Call<ListTrustRulesRequest, ListTrustRulesResponse> list() {
        return call(
                "ListTrustRules", VIEWER, REGISTRY, ListTrustRulesRequest.parser(), ListTrustRulesResponse.parser());
    }

    public static Call<RemoveTrustRuleRequest, RemoveTrustRuleResponse> remove() {
        return call(
                "RemoveTrustRule", ADMIN, REGISTRY, RemoveTrustRuleRequest.parser(), RemoveTrustRuleResponse.parser());
    }
}
