package dev.muster.api;

import dev.muster.rpc.Call;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.UserRole;

/** The calls of the control API about stacks that follow a repository. */
public final class FollowCalls {
    private static final int SHORT_COMMIT = 8;

    private FollowCalls() {}

    public static Call<FollowStackRequest, FollowStackResponse> follow() {
        return ControlCalls.call(
                "FollowStack",
                UserRole.OPERATOR,
                ObjectType.STACK,
                FollowStackRequest.parser(),
                FollowStackResponse.parser());
    }

    public static Call<UnfollowStackRequest, UnfollowStackResponse> unfollow() {
        return ControlCalls.call(
                "UnfollowStack",
                UserRole.OPERATOR,
                ObjectType.STACK,
                UnfollowStackRequest.parser(),
                UnfollowStackResponse.parser());
    }

    public static Call<ListFollowedStacksRequest, ListFollowedStacksResponse> list() {
        return ControlCalls.call(
                "ListFollowedStacks",
                UserRole.VIEWER,
                ObjectType.STACK,
                ListFollowedStacksRequest.parser(),
                ListFollowedStacksResponse.parser());
    }

    /** A commit as messages and lists show it. */
    public static String shortCommit(String commit) {
        return commit.substring(0, Math.min(commit.length(), SHORT_COMMIT));
    }
}
