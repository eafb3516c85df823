package dev.muster.manager.dashboard;

import dev.muster.rpc.RpcFailure;
import java.util.regex.Pattern;

/** Recognizes the answers of managers for which the protocol has no code. Pure. */
final class ManagerWording {
    private static final Pattern LEADER_CHANGE =
            Pattern.compile("is not the leader|lost its leadership|the leading manager that sends them is gone");

    private ManagerWording() {}

    static boolean isVersionConflict(RpcFailure failure) {
        return failure.text().equals(RpcFailure.VERSION_CONFLICT);
    }

    /** A warning among logs is only a text, and may come from a leader of a released version. */
    static boolean isLeaderChange(String warning) {
        return LEADER_CHANGE.matcher(warning).find();
    }
}
