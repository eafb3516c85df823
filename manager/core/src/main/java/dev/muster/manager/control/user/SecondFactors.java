package dev.muster.manager.control.user;

import dev.muster.api.AuditEntry;
import dev.muster.api.AuditSubject;
import dev.muster.api.Kind;
import dev.muster.api.ListedSession;
import dev.muster.api.RequireSecondFactorRequest;
import dev.muster.api.RequireSecondFactorResponse;
import dev.muster.api.ResetSecondFactorRequest;
import dev.muster.api.ResetSecondFactorResponse;
import dev.muster.api.SecondFactor;
import dev.muster.api.Timestamps;
import dev.muster.api.User;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.security.login.FactorCodes;
import dev.muster.manager.security.login.SignIn;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.manager.state.write.Writer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What follows a right password: the second factor. Each code, right or wrong, is stored before it is answered, so a code
 * works once and guesses are counted, however many managers are asked at the same time. Any thread; blocks.
 */
public final class SecondFactors {
    private static final int CLUSTER_ID_LENGTH = 6;

    private final Transactions transactions;
    private final InstantSource clock;
    private final SecureRandom random;

    /**
     * What a user gives besides the password. Each part may be empty.
     *
     * @param code of the present factor: from the app, or a recovery code
     * @param newKey of an {@link Offer}
     * @param newCode the first code of that key
     */
    public record Proof(String code, String newKey, String newCode) {
        public static final Proof NONE = new Proof("", "", "");
    }

    /**
     * A new key. It is stored only when it comes back with the password and a code.
     *
     * @param address what apps read from a QR code
     */
    public record Offer(String key, String address) {}

    SecondFactors(Transactions transactions, InstantSource clock, SecureRandom random) {
        this.transactions = transactions;
        this.clock = clock;
        this.random = random;
    }

    public static boolean isRequired(ClusterState state) {
        return state.cluster()
                .filter(cluster -> cluster.getDashboard().getSecondFactorRequired())
                .isPresent();
    }

    /** Whether the user must set up a second factor before having a session. */
    public static boolean isMissing(ClusterState state, User user) {
        return isRequired(state) && MetricsTokens.isPerson(user) && !user.hasSecondFactor();
    }

    static boolean passwordSuffices(ClusterState state, User user) {
        return !user.hasSecondFactor() && !isRequired(state);
    }

    public Offer offer(String name) {
        var state = transactions.afterwards();
        // Apps replace an entry that has the same label, so the label names the cluster.
        String id = Lookup.cluster(state).getId();
        String label = URLEncoder.encode(name, StandardCharsets.UTF_8) + "%20("
                + id.substring(0, Math.min(id.length(), CLUSTER_ID_LENGTH)) + ")";
        String key = FactorCodes.newKey(random);
        return new Offer(key, "otpauth://totp/Muster:" + label + "?secret=" + key + "&issuer=Muster");
    }

    /** Signs in a user whose password was right. */
    SignIn signIn(User checked, ListedSession session, Proof proof) {
        return commit("Login", (state, changes) -> {
            var user = Users.person(state, checked.getName());
            if (!user.getPassword().equals(checked.getPassword())) {
                throw ControlFailure.precondition("the password was changed just now: sign in again");
            }
            Function<User, User> store = changed -> {
                var next = Users.listing(state, changed, session)
                        .setLastLogin(Timestamps.of(clock.instant()))
                        .build();
                changes.update(next);
                return Users.shown(next);
            };
            if (user.hasSecondFactor()) {
                return proof.code().isBlank()
                        ? Checked.passed(new SignIn.NeedsCode())
                        : withCode(user, proof.code(), changes, used -> {
                            int left = used.getSecondFactor().getRecoveryCodesCount();
                            if (left < user.getSecondFactor().getRecoveryCodesCount()) {
                                changes.audit(entry("Login", user, "with a recovery code, " + left + " left"));
                            }
                            return new SignIn.Known(store.apply(used));
                        });
            }
            if (!proof.newKey().isEmpty()) {
                var codes = FactorCodes.newRecoveryCodes(random);
                var next = Users.signedOut(user).setSecondFactor(created(proof, codes));
                changes.audit(entry("Login", user, "set up a second factor"));
                return Checked.passed(new SignIn.SetUp(store.apply(next.build()), codes));
            }
            return Checked.passed(isRequired(state) ? new SignIn.NeedsSetup() : new SignIn.Known(store.apply(user)));
        });
    }

    /**
     * Gives a user a new factor, and returns its recovery codes. Replacing a factor needs one of its codes.
     *
     * @param checked as {@link Users#confirmed} has returned it
     * @param keptBeganMs when the session began that goes on; all others end
     */
    public List<String> setUp(User checked, Proof proof, long keptBeganMs) {
        var codes = FactorCodes.newRecoveryCodes(random);
        return commit("SetUpSecondFactor", (state, changes) -> {
            var factor = created(proof, codes);
            return withCode(Users.unchanged(state, checked), proof.code(), changes, user -> {
                changes.update(Users.signedOutExcept(user, keptBeganMs)
                        .setSecondFactor(factor)
                        .build());
                changes.audit(entry("SetUpSecondFactor", user, user.hasSecondFactor() ? "replaces another one" : ""));
                return codes;
            });
        });
    }

    /** Needs a code, and the user as {@link Users#confirmed} has returned it. */
    public void turnOff(User checked, String code) {
        commit("TurnOffSecondFactor", (state, changes) -> {
            if (isRequired(state)) {
                throw ControlFailure.precondition("This cluster requires a second factor. You can only replace it.");
            }
            return withCode(requireFactor(Users.unchanged(state, checked)), code, changes, user -> {
                changes.update(user.toBuilder().clearSecondFactor().build());
                changes.audit(entry("TurnOffSecondFactor", user, ""));
                return user;
            });
        });
    }

    public ResetSecondFactorResponse reset(ResetSecondFactorRequest request) {
        return transactions.commit("ResetSecondFactor", (state, changes) -> {
            var user = requireFactor(Users.person(state, request.getName()));
            changes.update(Users.signedOut(user).clearSecondFactor().build());
            return ResetSecondFactorResponse.getDefaultInstance();
        });
    }

    private static User requireFactor(User user) {
        if (!user.hasSecondFactor()) {
            throw ControlFailure.precondition("user " + user.getName() + " has no second factor");
        }
        return user;
    }

    /** Requiring it signs out all users who have none. */
    public RequireSecondFactorResponse require(RequireSecondFactorRequest request) {
        boolean required = request.getRequired();
        return transactions.commit("RequireSecondFactor", (state, changes) -> {
            var missing = state.users().values().stream()
                    .filter(user -> required && MetricsTokens.isPerson(user) && !user.hasSecondFactor())
                    .toList();
            if (required != isRequired(state)) {
                var cluster = Lookup.cluster(state).toBuilder();
                cluster.getDashboardBuilder().setSecondFactorRequired(required);
                changes.update(cluster.build());
                missing.forEach(user -> changes.update(Users.signedOut(user).build()));
                changes.audit(entry("RequireSecondFactor", required ? "optional -> required" : "required -> optional")
                        .build());
            }
            return RequireSecondFactorResponse.newBuilder()
                    .addAllMissing(missing.stream().map(User::getName).sorted().toList())
                    .build();
        });
    }

    private SecondFactor created(Proof proof, List<String> recoveryCodes) {
        return FactorCodes.create(proof.newKey(), proof.newCode(), recoveryCodes, clock.instant())
                .orElseThrow(() -> ControlFailure.invalid("This is not the code of the new key. If your app shows it,"
                        + " check the clocks of your device and of this manager."));
    }

    /** The result of a decision; empty if it has only counted a wrong code, and then {@code refusal} says so. */
    private record Checked<T>(Optional<T> result, String refusal) {
        static <T> Checked<T> passed(T result) {
            return new Checked<>(Optional.of(result), "");
        }
    }

    private <T> T commit(String origin, Writer.Decision<Checked<T>> decision) {
        var checked = transactions.commit(origin, decision);
        return checked.result().orElseThrow(() -> ControlFailure.invalid(checked.refusal()));
    }

    /** Goes on with the user whose code is used up, or counts a failure. A user without a factor needs no code. */
    private <T> Checked<T> withCode(User user, String code, ChangeSetBuilder changes, Function<User, T> next) {
        if (!user.hasSecondFactor()) {
            return Checked.passed(next.apply(user));
        }
        var now = clock.instant();
        var used = FactorCodes.use(user.getSecondFactor(), code, now);
        if (used.isPresent()) {
            return Checked.passed(
                    next.apply(user.toBuilder().setSecondFactor(used.get()).build()));
        }
        var delay = FactorCodes.delay(user.getSecondFactor(), now);
        if (delay.isPositive()) {
            throw ControlFailure.exhausted(refusal(code, delay));
        }
        var failed = FactorCodes.failed(user.getSecondFactor(), now);
        changes.update(user.toBuilder().setSecondFactor(failed).build());
        changes.audit(entry("WrongCode", user, failed.getFailures() + " in a row, with the right password"));
        return new Checked<>(Optional.empty(), refusal(code, FactorCodes.delay(failed, now)));
    }

    /** During a delay the app's codes are not checked, so the text cannot say whether this one was right. */
    private static String refusal(String code, Duration delay) {
        if (FactorCodes.isLikeRecoveryCode(code)) {
            return "The recovery code is wrong, or has been used. Each works only once: use another one.";
        }
        return delay.isPositive()
                ? "Too many codes were wrong. Try again in " + text(delay) + ", or use a recovery code."
                : "The code is wrong, or has been used. Try the next one.";
    }

    private static String text(Duration delay) {
        long seconds = Math.ceilDiv(delay.toMillis(), 1000);
        return seconds <= 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
    }

    /** Every user can cause these entries, so they must not displace those of other actions. */
    private static AuditEntry entry(String action, User user, String detail) {
        return entry(action, detail)
                .setCategory(AuditEntry.Category.SESSION)
                .addSubjects(AuditSubject.newBuilder()
                        .setKind(Kind.KIND_USER)
                        .setId(user.getId())
                        .setName(user.getName()))
                .build();
    }

    private static AuditEntry.Builder entry(String action, String detail) {
        var entry = AuditEntry.newBuilder().setAction(action).setDetail(detail);
        CurrentActor.current().ifPresent(entry::setActor);
        return entry;
    }
}
