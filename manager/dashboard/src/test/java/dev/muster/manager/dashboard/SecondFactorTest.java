package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.ListUsersRequest;
import dev.muster.api.SecondFactor;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.security.login.Totp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bouncycastle.util.encoders.Base32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The second factor, on two managers. */
class SecondFactorTest {
    private static final String PASSWORD = "long enough now";
    private static final String NEXT = "another long one";
    private static final String KEY = "[A-Z2-7]{32}";
    private static final String RECOVERY_CODE = "([a-z2-7]{4}-){3}[a-z2-7]{4}";

    private final Managers managers = new Managers();
    private final Dashboard first = managers.manager();
    private final Dashboard second = managers.manager();
    private final Map<String, String> root = managers.signIn(first);

    private Map<String, String> own = Map.of();
    private String began = "";
    private String key = "";

    @BeforeEach
    void signInAnn() {
        post(root, "add-user", "user", "ann", "role", "viewer", "password", PASSWORD);
        own = Managers.session(login(first));
        began = Long.toString(managers.now.toEpochMilli());
        pass(1);
    }

    /** Names and values in turn. */
    private static String json(Map<String, String> defaults, String... fields) {
        var all = new HashMap<>(defaults);
        for (int i = 0; i < fields.length; i += 2) {
            all.put(fields[i], fields[i + 1]);
        }
        return new JsonMapper().valueToTree(all).toString();
    }

    private AskedExchange post(Map<String, String> session, String action, String... fields) {
        var defaults = Map.of("began", began, "present", PASSWORD, "user", "ann");
        return Managers.ask(first, "POST", "/do/" + action, session, json(defaults, fields));
    }

    private static AskedExchange login(Dashboard manager, String... fields) {
        return Managers.ask(
                manager, "POST", "/login", Map.of(), json(Map.of("name", "ann", "password", PASSWORD), fields));
    }

    private static List<String> found(String pattern, AskedExchange answer) {
        return Pattern.compile(pattern)
                .matcher(answer.answer())
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private void pass(long seconds) {
        managers.now = managers.now.plusSeconds(seconds);
    }

    private String code(String of) {
        return Totp.code(Base32.decode(of), Totp.step(managers.now));
    }

    private String offered() {
        return found(KEY, post(own, "offer-second-factor")).getFirst();
    }

    /** Returns the recovery codes, at a time when the app has a new code. */
    private List<String> setUp() {
        key = offered();
        var codes = found(RECOVERY_CODE, post(own, "own-second-factor", "new-key", key, "new-otp", code(key)));
        assertThat(codes).hasSize(10).doesNotHaveDuplicates();
        pass(30);
        return codes;
    }

    private int status(Map<String, String> session) {
        return Managers.getPage(second, session).status();
    }

    private void assertSignedIn(AskedExchange login) {
        assertThat(login.status()).as(login.answer()).isEqualTo(200);
        assertThat(status(Managers.session(login))).isEqualTo(200);
    }

    private static void assertRefused(AskedExchange answer, int status, String why) {
        assertThat(answer.answer()).contains(why);
        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.answeredHeader("Set-Cookie")).isNullOrEmpty();
    }

    private List<String> audit() {
        return managers.state().audit().values().stream()
                .map(entry -> entry.getActor().getName() + " " + entry.getAction() + " " + entry.getDetail())
                .toList();
    }

    @Test
    void settingUpNeedsThePasswordAndAFirstCodeAndEndsTheOtherSessions() {
        var other = Managers.session(login(first));
        String offer = offered();
        assertRefused(
                post(own, "own-second-factor", "new-key", offer, "new-otp", code(offer), "present", "wrong"),
                400,
                "password is wrong");
        assertRefused(
                post(own, "own-second-factor", "new-key", offer, "new-otp", code(offered())), 400, "not the code");
        assertRefused(
                post(own, "own-second-factor", "new-key", "AAAAAAAA", "new-otp", code("AAAAAAAA")),
                400,
                "not the code");
        assertThat(status(other)).isEqualTo(200);

        String used = code(offer);
        post(own, "own-second-factor", "new-key", offer, "new-otp", used);

        assertThat(List.of(status(own), status(other))).containsExactly(200, 401);
        assertRefused(login(second), 401, "Enter the code");
        assertRefused(login(second, "otp", used), 400, "has been used");
    }

    @Test
    void aCodeWorksOnceOnAllManagersAndOnlyWithThePassword() {
        setUp();
        assertRefused(login(first, "otp", code(key), "password", "wrong"), 401, "the password is wrong");
        assertSignedIn(login(first, "otp", code(key).replaceFirst("...", "$0 ")));
        assertRefused(login(second, "otp", code(key)), 400, "has been used");
        pass(30);
        assertSignedIn(login(second, "otp", code(key)));
    }

    @Test
    void theWrongCodeThatStartsTheDelayTellsOfIt() {
        setUp();
        for (int i = 0; i < 4; i++) {
            assertRefused(login(first, "otp", "wrong"), 400, "Try the next one.");
        }
        assertRefused(login(first, "otp", "wrong"), 400, "Try again in 30 s, or use a recovery code.");
    }

    @Test
    void concurrentRequestsShareOneUseAndOneCountOfGuesses() throws InterruptedException {
        setUp();
        var logins = IntStream.range(0, 10)
                .<Callable<Integer>>mapToObj(i -> () ->
                        login(i % 2 == 0 ? first : second, "otp", code(key)).status())
                .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(logins).stream().map(done -> done.resultNow()))
                    .containsExactlyInAnyOrder(200, 400, 400, 400, 400, 400, 429, 429, 429, 429);
        }
    }

    @Test
    void guessesAreLimitedAcrossManagersButARecoveryCodeStillWorksOnce() {
        var recovery = setUp();
        int guesses = 0;
        for (var end = managers.now.plus(Duration.ofDays(2));
                managers.now.isBefore(end);
                pass(guesses < 5 ? 0 : 7200)) {
            guesses += login(guesses % 2 == 0 ? first : second, "otp", "wrong").status() == 400 ? 1 : 0;
        }
        assertThat(guesses).isEqualTo(16);
        assertRefused(login(first, "otp", code(key)), 429, "use a recovery code");

        assertSignedIn(login(first, "otp", recovery.getLast()));
        assertRefused(login(second, "otp", recovery.getLast()), 400, "Each works only once: use another one.");
        assertSignedIn(login(second, "otp", code(key)));
        assertThat(audit())
                .contains(
                        "ann Login with a recovery code, 9 left", "ann WrongCode 16 in a row, with the right password");
    }

    @Test
    void aNewPasswordKeepsTheFactorAndEndsTheDelay() {
        setUp();
        IntStream.range(0, 5).forEach(_ -> login(first, "otp", "wrong"));
        assertRefused(login(first, "otp", code(key)), 429, "Try again in 30 s");

        post(own, "own-password", "password", NEXT, "again", NEXT);

        assertRefused(login(first, "password", NEXT), 401, "Enter the code");
        assertSignedIn(login(first, "password", NEXT, "otp", code(key)));
    }

    private AskedExchange acceptInvitation() {
        String invitation = managers.control.invitations().make("ann");
        return Managers.ask(
                first,
                "POST",
                "/invited",
                Map.of(),
                json(Map.of("user", "ann", "invitation", invitation, "password", NEXT)));
    }

    @Test
    void anInvitationSetsThePasswordButDoesNotReplaceTheFactor() {
        setUp();
        assertRefused(acceptInvitation(), 204, "");
        String other = "B".repeat(32);
        assertRefused(login(first, "password", NEXT, "new-key", other, "new-otp", code(other)), 401, "Enter the code");
        assertSignedIn(login(first, "password", NEXT, "otp", code(key)));
    }

    @Test
    void whenItIsRequiredAUserWithoutOneHasNoSessionUntilItIsSetUp() {
        assertThat(post(own, "require-second-factor").status()).isEqualTo(403);
        post(root, "require-second-factor");
        assertThat(List.of(status(own), status(root))).containsExactly(401, 200);
        assertRefused(acceptInvitation(), 204, "");

        var asked = login(second, "password", NEXT);
        assertRefused(asked, 401, "requires a second factor");
        key = found(KEY, asked).getFirst();
        assertRefused(login(first, "password", NEXT, "new-key", key, "new-otp", "wrong"), 400, "not the code");
        var done = login(first, "password", NEXT, "new-key", key, "new-otp", code(key));

        assertThat(found(RECOVERY_CODE, done)).hasSize(10);
        own = Map.of(
                "Cookie",
                Managers.cookie(done),
                "Muster-Key",
                found("(?<=\"key\":\")[^\"]+", done).getFirst());
        pass(30);
        assertRefused(post(own, "turn-off-second-factor", "present", NEXT, "otp", code(key)), 400, "only replace");
        assertThat(audit())
                .contains("root RequireSecondFactor optional -> required", "ann Login set up a second factor");
    }

    @Test
    void sessionsThatTheRequirementHasEndedDoNotComeBack() {
        post(root, "require-second-factor");
        // As a manager that was cut off would begin it, with an account that was created at the same moment.
        var late = managers.sessions.start(managers.state().userNamed("ann").orElseThrow(), managers.now);
        assertThat(status(Map.of("Cookie", late.cookie(), "Muster-Key", late.key())))
                .isEqualTo(401);

        post(root, "optional-second-factor");
        assertThat(status(own)).isEqualTo(401);
        assertSignedIn(login(first));
    }

    @Test
    void replacingAndTurningOffNeedThePasswordAndACode() {
        var recovery = setUp();
        String next = offered();
        assertRefused(post(own, "own-second-factor", "new-key", next, "new-otp", code(next)), 400, "code is wrong");
        assertRefused(post(own, "turn-off-second-factor", "otp", ""), 400, "code is wrong");
        assertRefused(post(own, "turn-off-second-factor", "otp", code(key), "present", "x"), 400, "password is wrong");

        post(own, "own-second-factor", "new-key", next, "new-otp", code(next), "otp", code(key));
        pass(30);
        assertRefused(login(first, "otp", code(key)), 400, "code is wrong");
        assertRefused(login(first, "otp", recovery.getFirst()), 400, "code is wrong");

        post(own, "turn-off-second-factor", "otp", code(next));
        assertSignedIn(login(first));
    }

    @Test
    void onlyAnAdminResetsIt() {
        setUp();
        assertThat(post(own, "reset-second-factor").status()).isEqualTo(403);
        assertThat(post(root, "reset-second-factor").status()).isEqualTo(200);
        assertThat(status(own)).isEqualTo(401);
        assertSignedIn(login(first));
        assertRefused(post(root, "reset-second-factor"), 400, "has no second factor");
    }

    @Test
    void withoutAQuorumOnlyALinkSignsInThoseWhoNeedACode() {
        setUp();
        post(root, "add-user", "user", "bob", "role", "viewer", "password", PASSWORD);
        var healthy = managers.contact;
        var cutOff = new Freshness.Contact("n1", Optional.of(managers.now), 1, 3, Set.of(), "no majority", Map.of());
        managers.contact = cutOff;
        assertRefused(login(first, "otp", code(key)), 503, "muster dashboard");
        assertSignedIn(login(first, "name", "bob"));

        managers.contact = healthy;
        post(root, "require-second-factor");
        managers.contact = cutOff;
        assertRefused(login(first, "name", "bob"), 503, "muster dashboard");
        assertThat(List.of(status(own), status(managers.signIn(first)))).containsOnly(200);
    }

    @Test
    void noLaterAnswerHasTheKeyAndTheStateHasNoRecoveryCode() {
        var recovery = setUp();
        login(first, "otp", recovery.getFirst());

        assertThat(managers.control
                        .users()
                        .list(ListUsersRequest.getDefaultInstance())
                        .getUsersList())
                .singleElement()
                .matches(user ->
                        user.hasSecondFactor() && user.getSecondFactor().equals(SecondFactor.getDefaultInstance()));
        var pages = new StringBuilder(
                Managers.ask(second, "GET", "/view/account", own, "").answer());
        for (String page : List.of("users", "users/ann", "audit")) {
            pages.append(Managers.ask(second, "GET", "/view/" + page, root, "").answer());
        }
        assertThat(pages.toString())
                .contains("Recovery codes left: 9", "Reset the second factor", "SetUpSecondFactor")
                .doesNotContain(key)
                .doesNotContain(recovery);
        assertThat(managers.state().userNamed("ann").orElseThrow().toString().replace("-", ""))
                .doesNotContain(recovery.getLast().replace("-", ""));
    }
}
