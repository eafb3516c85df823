package dev.muster.manager.control.follow;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.FollowedStack;
import dev.muster.api.Timestamps;
import dev.muster.api.User;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.time.Instant;
import java.util.stream.Stream;

/** The rights of whoever has made a stack follow a repository. Pure. */
final class Owners {
    private Owners() {}

    /** What identifies the caller later. Empty for callers whose rights the cluster cannot take away. */
    static ByteString fingerprint(ClusterState state, HttpCaller caller) {
        // A certificate of the operator's own authority is named by its subject. The cluster's clients have no "=".
        if (caller.role() == UserRole.ADMIN && caller.name().matches("root|client .*=.*|(oidc|proxy):.*")) {
            return ByteString.EMPTY;
        }
        var account = state.userNamed(caller.name());
        if (account.isPresent()) {
            return fingerprint(account.get());
        }
        return Lookup.cluster(state).getApiClientsList().stream()
                .filter(client -> caller.name().equals("client " + client.getName()))
                .map(ApiClient::getFingerprint)
                .findFirst()
                .orElseThrow(
                        () -> ControlFailure.denied(
                                caller.name() + " has no account or client certificate of this cluster, so the"
                                        + " cluster could not tell when the right to deploy ends. Use one of these, or ask an admin"));
    }

    /** A later account of the same name has another id. */
    private static ByteString fingerprint(User account) {
        return ByteString.copyFromUtf8("user " + account.getId());
    }

    /** Refuses unless the owner could deploy the stack now. */
    static void require(ClusterState state, FollowedStack stack, Instant now) {
        var ofAccount = state.userNamed(stack.getOwner()).stream()
                .filter(account -> fingerprint(account).equals(stack.getOwnerFingerprint()))
                .map(User::getRole);
        var ofClient = Lookup.cluster(state).getApiClientsList().stream()
                .filter(client -> client.getFingerprint().equals(stack.getOwnerFingerprint()))
                .filter(client -> now.isBefore(Timestamps.instant(client.getExpiresAt())))
                .map(ApiClient::getRole);
        boolean allowed = stack.getOwnerFingerprint().isEmpty()
                || Stream.concat(ofAccount, ofClient)
                        .flatMap(role -> UserRole.of(role).stream())
                        .anyMatch(role ->
                                role.includes(ControlCalls.applyStack().rule().role()));
        if (!allowed) {
            throw ControlFailure.denied(stack.getOwner() + " has set this up, and may no longer deploy: "
                    + (stack.getOwner().startsWith("client ")
                            ? "its certificate was revoked or has expired. Run `muster stack follow` again"
                            : "the account was removed or has a lower role. Set up the repository again"));
        }
    }
}
