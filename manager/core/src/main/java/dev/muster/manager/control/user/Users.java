package dev.muster.manager.control.user;

import static java.lang.System.Logger.Level.WARNING;

import dev.muster.api.Actor;
import dev.muster.api.Cluster;
import dev.muster.api.CreateUserRequest;
import dev.muster.api.CreateUserResponse;
import dev.muster.api.DashboardState;
import dev.muster.api.Ids;
import dev.muster.api.ListUsersRequest;
import dev.muster.api.ListUsersResponse;
import dev.muster.api.ListedSession;
import dev.muster.api.PasswordHash;
import dev.muster.api.RemoveUserRequest;
import dev.muster.api.RemoveUserResponse;
import dev.muster.api.SecondFactor;
import dev.muster.api.UpdateUserRequest;
import dev.muster.api.UpdateUserResponse;
import dev.muster.api.User;
import dev.muster.api.text.ShownText;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.security.login.LoginDelays;
import dev.muster.manager.security.login.Passwords;
import dev.muster.manager.security.login.SessionEnds;
import dev.muster.manager.security.login.SessionLists;
import dev.muster.manager.security.login.SignIn;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.UserRole;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The users who may use the dashboard: each with a role and a password. The last admin cannot be removed or demoted.
 */
public final class Users {
    private static final System.Logger LOG = System.getLogger(Users.class.getName());
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}");
    private static final String ROOT = HttpCaller.ROOT.name();
    private static final int MIN_PASSWORD = 12;

    /** A longer password is only an attempt to keep the manager busy. */
    private static final int MAX_PASSWORD = 1024;

    private static final int MAX = 1000;
    private static final Duration WHEN_BUSY = Duration.ofSeconds(1);

    private final Transactions transactions;
    private final Passwords passwords;
    private final LoginDelays delays = new LoginDelays();
    private final InstantSource clock;
    private final RandomGenerator random;
    private final SecureRandom secrets;
    private final SecondFactors secondFactors;

    public Users(
            Transactions transactions,
            Passwords passwords,
            InstantSource clock,
            RandomGenerator random,
            SecureRandom secrets) {
        this.secrets = secrets;
        this.transactions = transactions;
        this.passwords = passwords;
        this.clock = clock;
        this.random = random;
        this.secondFactors = new SecondFactors(transactions, clock, secrets);
    }

    public SecondFactors secondFactors() {
        return secondFactors;
    }

    public CreateUserResponse create(CreateUserRequest request) {
        var name = request.getName();
        if (!NAME.matcher(name).matches()) {
            throw ControlFailure.invalid("invalid user name '" + name
                    + "': use 1 to 64 letters, digits and ._@-, starting with a letter or digit");
        }
        if (name.equalsIgnoreCase(ROOT)) {
            throw ControlFailure.invalid("the name " + name
                    + " is reserved for a manager's socket and the links of `muster dashboard`: choose another one");
        }
        boolean program = request.getRole().equals(MetricsTokens.ROLE)
                && request.getPassword().isEmpty();
        var role = program ? MetricsTokens.ROLE : role(request.getRole()).word();
        var token = program ? name + ":" + Invitations.secret(secrets) : "";
        requireFree(transactions.read(), name);
        var user = User.newBuilder()
                .setId(Ids.create(random))
                .setName(name)
                .setRole(role)
                .setPassword(program ? MetricsTokens.kept(token) : kept(request.getPassword()))
                .build();
        var created = transactions.write("CreateUser", User.class, (state, changes) -> {
            requireFree(state, name);
            // No earlier account of this name has had this epoch, so its sessions do not come back.
            var first = user.toBuilder().setSessionEpoch(state.version()).build();
            changes.create(first);
            return first;
        });
        return CreateUserResponse.newBuilder()
                .setUser(shown(created))
                .setToken(token)
                .build();
    }

    private static void requireFree(ClusterState state, String name) {
        if (state.userNamed(name).isPresent()) {
            throw ControlFailure.exists("user " + name + " already exists");
        }
        if (state.users().size() >= MAX) {
            throw ControlFailure.precondition("there are " + MAX + " users already: remove those that are not needed");
        }
    }

    static UserRole role(String word) {
        return UserRole.of(word)
                .orElseThrow(() -> ControlFailure.invalid("invalid role '" + word
                        + "': valid roles are viewer, responder, deployer, operator and admin"));
    }

    PasswordHash kept(String password) {
        int length = password.codePointCount(0, password.length());
        if (length < MIN_PASSWORD || length > MAX_PASSWORD) {
            throw ControlFailure.invalid("a password must have " + MIN_PASSWORD + " to " + MAX_PASSWORD
                    + " characters: this one has " + length);
        }
        return passwords
                .keep(password)
                .orElseThrow(() -> ControlFailure.unavailable("too many passwords are being checked: try again"));
    }

    public ListUsersResponse list(ListUsersRequest request) {
        var state = transactions.read();
        var response = ListUsersResponse.newBuilder().setSecondFactorRequired(SecondFactors.isRequired(state));
        state.users().values().forEach(user -> response.addUsers(shown(user)));
        return response.build();
    }

    /** A change of role or password ends all sessions of the user. */
    public UpdateUserResponse update(UpdateUserRequest request) {
        var name = request.getName();
        if (request.getEndSessions() && (name.equals(ROOT) || name.startsWith(SessionEnds.OF_PROVIDER))) {
            new SharedDashboard(transactions, clock).endAll(name);
            // The name root cannot be given to a new account, but a stored one may have it.
            if (transactions.afterwards().userNamed(name).isEmpty()
                    && request.getRole().isEmpty()
                    && request.getPassword().isEmpty()) {
                return UpdateUserResponse.newBuilder()
                        .setUser(User.newBuilder().setName(name))
                        .build();
            }
        }
        var role =
                Optional.of(request.getRole()).filter(word -> !word.isEmpty()).map(Users::role);
        find(transactions.read(), request.getName());
        var password = Optional.of(request.getPassword())
                .filter(given -> !given.isEmpty())
                .map(this::kept);
        var updated = transactions.write("UpdateUser", User.class, (state, changes) -> {
            var user = person(state, request.getName());
            var next = user.toBuilder();
            role.ifPresent(given -> next.setRole(given.word()));
            password.ifPresent(hash -> withPassword(next, hash));
            if (request.getEndSessions() || !next.build().equals(user)) {
                next.setSessionEpoch(user.getSessionEpoch() + 1).clearSessions();
                requireOtherAdmin(state, changes, user, next.build());
                changes.update(next.build());
            }
            return next.build();
        });
        return UpdateUserResponse.newBuilder().setUser(shown(updated)).build();
    }

    /**
     * A user's change of their own password. The present one is checked as at a login. All other sessions end.
     *
     * @param keptBeganMs when the session began that goes on
     */
    public void changePassword(String name, String present, String password, String address, long keptBeganMs) {
        User checked = confirmed(name, present, address);
        var hash = kept(password);
        transactions.commit("ChangePassword", (state, changes) -> {
            changes.update(withPassword(signedOutExcept(unchanged(state, checked), keptBeganMs), hash)
                    .clearInvitation()
                    .clearInvitationEndsAt()
                    .build());
            return name;
        });
    }

    /** The account of a signed-in user who has given the password again. It is checked as at a login. */
    public User confirmed(String name, String password, String address) {
        var outcome = check(transactions::read, name, password, address, false);
        if (outcome instanceof SignIn.Known(User user)) {
            return shown(user);
        }
        throw outcome instanceof SignIn.Later(Duration in)
                ? ControlFailure.exhausted(
                        "Too many attempts have failed: try again in " + Math.max(1, in.toSeconds()) + " s.")
                : ControlFailure.invalid("The current password is wrong.");
    }

    /** The stored account, unless its sessions have ended since it was {@linkplain #confirmed confirmed}. */
    static User unchanged(ClusterState state, User checked) {
        var user = person(state, checked.getName());
        if (user.getSessionEpoch() != checked.getSessionEpoch()) {
            throw ControlFailure.precondition("the account was changed just now: sign in again");
        }
        return user;
    }

    static User.Builder signedOut(User user) {
        return user.toBuilder().setSessionEpoch(user.getSessionEpoch() + 1).clearSessions();
    }

    static User.Builder signedOutExcept(User user, long keptBeganMs) {
        return signedOut(user)
                .setKeptInEpoch(user.getSessionEpoch() + 1)
                .setKeptBeganMs(keptBeganMs)
                .addAllSessions(user.getSessionsList().stream()
                        .filter(session -> session.getBeganMs() == keptBeganMs)
                        .toList());
    }

    /** The second factor stays. Its delay ends, because whoever guessed codes had the old password. */
    static User.Builder withPassword(User.Builder user, PasswordHash password) {
        if (user.hasSecondFactor()) {
            user.getSecondFactorBuilder().clearFailures().clearFailedAt();
        }
        return user.setPassword(password);
    }

    public RemoveUserResponse remove(RemoveUserRequest request) {
        transactions.commit("RemoveUser", (state, changes) -> {
            var user = find(state, request.getName());
            requireOtherAdmin(state, changes, user, User.getDefaultInstance());
            changes.delete(user);
            return user;
        });
        return RemoveUserResponse.getDefaultInstance();
    }

    static User person(ClusterState state, String name) {
        return Optional.of(find(state, name))
                .filter(MetricsTokens::isPerson)
                .orElseThrow(() -> ControlFailure.precondition(
                        name + " is a token for metrics: it cannot be changed, only removed"));
    }

    private static User find(ClusterState state, String name) {
        return state.userNamed(name).orElseThrow(() -> ControlFailure.notFound("user", name));
    }

    /**
     * The change requires that the other admin is unchanged, so that two admins cannot demote each other concurrently.
     */
    private static void requireOtherAdmin(ClusterState state, ChangeSetBuilder changes, User before, User after) {
        if (isAdmin(before) && !isAdmin(after)) {
            changes.require(state.users().values().stream()
                    .filter(user -> isAdmin(user) && !user.getId().equals(before.getId()))
                    .findFirst()
                    .orElseThrow(() -> ControlFailure.precondition(
                            "user " + before.getName() + " is the last admin: give another user that role first")));
        }
    }

    private static boolean isAdmin(User user) {
        return user.getRole().equals(UserRole.ADMIN.word());
    }

    /**
     * Checks a name and a password. Successful logins go into the audit log. Failed logins go only into this manager's
     * journal, because outsiders must not be able to fill the managers' log.
     *
     * @param session the session that is to begin, with the user's name and address
     * @param known whether the browser was signed in as this user before; if so, guesses by others do not delay it
     */
    public SignIn signIn(ListedSession session, String password, SecondFactors.Proof proof, boolean known) {
        var outcome = check(transactions::read, session.getName(), password, session.getAddress(), known);
        if (!(outcome instanceof SignIn.Known(User user))) {
            return outcome;
        }
        var actor = Actor.newBuilder()
                .setName(user.getName())
                .setAddress(session.getAddress())
                .build();
        return CurrentActor.as(actor, () -> secondFactors.signIn(user, session, proof));
    }

    /**
     * The same for a manager that has no leader: it uses the accounts that it knows, and stores nothing. So it can
     * neither use up a code nor count a wrong one, and refuses users who need one.
     */
    public SignIn signInLocally(String name, String password, String address, boolean known) {
        var outcome = check(transactions::afterwards, name, password, address, known);
        if (!(outcome instanceof SignIn.Known(User user))) {
            return outcome;
        }
        if (!SecondFactors.passwordSuffices(transactions.afterwards(), user)) {
            throw ControlFailure.unavailable("Your second factor cannot be checked until a majority of managers"
                    + " responds. Try another manager, or sign in with a link from `muster dashboard`.");
        }
        return new SignIn.Known(shown(user));
    }

    private SignIn check(Supplier<ClusterState> state, String name, String password, String address, boolean known) {
        var now = clock.instant();
        var delay = known ? Duration.ZERO : delays.wait(name, address, now);
        if (delay.isPositive()) {
            return new SignIn.Later(delay);
        }
        if (password.length() > MAX_PASSWORD || !NAME.matcher(name).matches()) {
            return new SignIn.Unknown();
        }
        var user = state.get().userNamed(name).filter(MetricsTokens::isPerson);
        var right = passwords.check(password, user.map(User::getPassword));
        if (right.isEmpty()) {
            return new SignIn.Later(WHEN_BUSY);
        }
        if (!right.get()) {
            delays.failed(name, address, now);
            LOG.log(WARNING, "failed login as {0} from {1}", ShownText.line(name), address);
            return new SignIn.Unknown();
        }
        delays.succeeded(name, address);
        return new SignIn.Known(user.orElseThrow());
    }

    /** The user with one more session in the list. */
    static User.Builder listing(ClusterState state, User user, ListedSession session) {
        var ends = state.cluster().map(Cluster::getDashboard).orElse(DashboardState.getDefaultInstance());
        return user.toBuilder()
                .clearSessions()
                .addAllSessions(SessionLists.with(user.getSessionsList(), session, ends, SessionLists.MAX_PER_ACCOUNT));
    }

    static User shown(User user) {
        var shown = user.toBuilder();
        if (user.hasSecondFactor()) {
            shown.setSecondFactor(SecondFactor.getDefaultInstance());
        }
        return shown.clearSessions()
                .clearPassword()
                .clearInvitation()
                .clearInvitationEndsAt()
                .build();
    }
}
