package dev.muster.manager.control.user;

import com.google.protobuf.ByteString;
import dev.muster.api.Actor;
import dev.muster.api.CreateUserRequest;
import dev.muster.api.Digests;
import dev.muster.api.ListedSession;
import dev.muster.api.Timestamps;
import dev.muster.api.User;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.RpcCode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;

/**
 * Invitation codes, with which users choose their own password. Each code works once, is valid for a day, and is
 * accepted by every manager.
 */
public final class Invitations {
    private static final Duration LIFETIME = Duration.ofDays(1);
    private static final int BYTES = 24;

    private final Transactions transactions;
    private final Users users;
    private final InstantSource clock;
    private final SecureRandom random;

    public Invitations(Transactions transactions, Users users, InstantSource clock, SecureRandom random) {
        this.transactions = transactions;
        this.users = users;
        this.clock = clock;
        this.random = random;
    }

    static String secret(SecureRandom random) {
        var bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Creates an account whose password nobody knows. */
    public User create(String name, String role) {
        return users.create(CreateUserRequest.newBuilder()
                        .setName(name)
                        .setRole(role)
                        .setPassword(secret(random))
                        .build())
                .getUser();
    }

    /** Creates a code for a user and invalidates any earlier code. The old password works until the code is used. */
    public String make(String name) {
        var code = secret(random);
        transactions.commit("InviteUser", (state, changes) -> {
            changes.update(Users.person(state, name).toBuilder()
                    .setInvitation(digest(code))
                    .setInvitationEndsAt(Timestamps.of(clock.instant().plus(LIFETIME)))
                    .build());
            return name;
        });
        return code;
    }

    /**
     * Gives the user the password, and signs the user in: all earlier sessions end.
     *
     * @param session the session that is to begin, with the user's name and address
     * @return empty if the user is not signed in, because that needs a second factor
     * @throws ControlFailure if the code is no longer valid, or the password is not acceptable
     */
    public Optional<User> accept(ListedSession session, String code, String password) {
        var name = session.getName();
        var now = clock.instant();
        // The code is checked first: hashing a password is too expensive to do for unauthenticated callers.
        invited(transactions.read(), name, code, now);
        var kept = users.kept(password);
        var actor = Actor.newBuilder()
                .setName(name)
                .setAddress(session.getAddress())
                .build();
        return CurrentActor.as(
                actor,
                () -> transactions.commit("AcceptInvitation", (state, changes) -> {
                    var user = invited(state, name, code, now);
                    var next = Users.withPassword(Users.signedOut(user), kept)
                            .clearInvitation()
                            .clearInvitationEndsAt()
                            .build();
                    if (!SecondFactors.passwordSuffices(state, user)) {
                        changes.update(next);
                        return Optional.empty();
                    }
                    var signedIn = Users.listing(state, next, session)
                            .setLastLogin(Timestamps.of(now))
                            .build();
                    changes.update(signedIn);
                    return Optional.of(Users.shown(signedIn));
                }));
    }

    private static User invited(ClusterState state, String name, String code, Instant now) {
        return state.userNamed(name)
                .filter(user -> !user.getInvitation().isEmpty()
                        && now.isBefore(Timestamps.instant(user.getInvitationEndsAt()))
                        && MessageDigest.isEqual(
                                user.getInvitation().toByteArray(), digest(code).toByteArray()))
                .orElseThrow(() -> new ControlFailure(
                        RpcCode.UNAUTHENTICATED,
                        "this link has been used, or is older than a day: ask for another one"));
    }

    /** The code is too long to be guessed, so that its digest gives nothing away. */
    static ByteString digest(String code) {
        return ByteString.copyFrom(Digests.sha256().digest(code.getBytes(StandardCharsets.UTF_8)));
    }
}
