package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.REGISTRY;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.ListTrustRulesRequest;
import dev.muster.api.ListTrustRulesResponse;
import dev.muster.api.RemoveTrustRuleRequest;
import dev.muster.api.RemoveTrustRuleResponse;
import dev.muster.api.SetTrustRuleRequest;
import dev.muster.api.SetTrustRuleResponse;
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
