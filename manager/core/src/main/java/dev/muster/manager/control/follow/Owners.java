package dev.muster.manager.control.follow;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.ControlCalls;
import dev.muster.api.FollowedStack;
import dev.muster.api.Timestamps;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.time.Instant;

/** The rights of whoever has made a stack follow a repository. Pure. */
final class Owners {
    private Owners() {}

    /** What identifies the caller later. Empty for callers whose rights the cluster cannot take away. */
    static ByteString fingerprint(ClusterState state, HttpCaller caller) {
        // A certificate of the operator's own authority is named by its subject. The cluster's clients have no "=".
        if (caller.role() == UserRole.ADMIN && caller.name().matches("root|client .*=.*")) {
            return ByteString.EMPTY;
        }
        return Lookup.cluster(state).getApiClientsList().stream()
                .filter(client -> caller.name().equals("client " + client.getName()))
                .map(ApiClient::getFingerprint)
                .findFirst()
                .orElseThrow(
                        () -> ControlFailure.denied(caller.name() + " is neither root nor a client of this cluster"));
    }

    /** Refuses unless the owner could deploy the stack now. */
    static void require(ClusterState state, FollowedStack stack, Instant now) {
        boolean allowed = stack.getOwnerFingerprint().isEmpty()
                || Lookup.cluster(state).getApiClientsList().stream()
                        .filter(client -> client.getFingerprint().equals(stack.getOwnerFingerprint()))
                        .filter(client -> now.isBefore(Timestamps.instant(client.getExpiresAt())))
                        .flatMap(client -> UserRole.of(client.getRole()).stream())
                        .anyMatch(role ->
                                role.includes(ControlCalls.applyStack().rule().role()));
        if (!allowed) {
            throw ControlFailure.denied(
                    stack.getOwner() + " has set this up, and may no longer deploy: its certificate was revoked or"
                            + " has expired. Run `muster stack follow` again");
        }
    }
}
