package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.STACK;
import static dev.muster.rpc.UserRole.OPERATOR;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowStackResponse;
import dev.muster.api.ListFollowedStacksRequest;
import dev.muster.api.ListFollowedStacksResponse;
import dev.muster.api.UnfollowStackRequest;
import dev.muster.api.UnfollowStackResponse;
import dev.muster.rpc.Call;

/** The calls of the control API about stacks that follow a repository. */
public final class FollowCalls {
    private static final int SHORT_COMMIT = 8;

    private FollowCalls() {}

    public static Call<FollowStackRequest, FollowStackResponse> follow() {
        return call("FollowStack", OPERATOR, STACK, FollowStackRequest.parser(), FollowStackResponse.parser());
    }

    public static Call<UnfollowStackRequest, UnfollowStackResponse> unfollow() {
        return call("UnfollowStack", OPERATOR, STACK, UnfollowStackRequest.parser(), UnfollowStackResponse.parser());
    }

    public static Call<ListFollowedStacksRequest, ListFollowedStacksResponse> list() {
        return call(
                "ListFollowedStacks",
                VIEWER,
                STACK,
                ListFollowedStacksRequest.parser(),
                ListFollowedStacksResponse.parser());
    }

    /** A commit as messages and lists show it. */
    public static String shortCommit(String commit) {
        return commit.substring(0, Math.min(commit.length(), SHORT_COMMIT));
    }
}
