package dev.muster.manager.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.AuditText;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.DashboardState;
import dev.muster.api.ListedSession;
import dev.muster.manager.control.ControlFixture;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.security.login.SessionLists;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.rpc.UserRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One's own account, and the lists of sign-ins and client certificates. */
class AccountTest {
    private static final String PASSWORD = "long enough now";
    private static final String NEXT = "another long one";

    private final Managers managers = new Managers();
    private final Dashboard first = managers.manager();
    private final Dashboard second = managers.manager();
    private final Map<String, String> root = managers.signIn(first);

    @BeforeEach
    void addAnn() {
        post(root, "add-user", Map.of("user", "ann", "role", "viewer", "password", PASSWORD));
    }

    private static String json(Map<String, String> fields) {
        return new JsonMapper().valueToTree(fields).toString();
    }

    private AskedExchange post(Map<String, String> session, String action, Map<String, String> fields) {
        return Managers.ask(first, "POST", "/do/" + action, session, json(fields));
    }

    private AskedExchange login(String password) {
        managers.now = managers.now.plusSeconds(2);
        var browser = Map.of("User-Agent", "Mozilla/5.0 (X11; Linux x86_64; <b>) Gecko/20100101 Firefox/140.0");
        return Managers.ask(first, "POST", "/login", browser, json(Map.of("name", "ann", "password", password)));
    }

    private Map<String, String> ann() {
        return Managers.session(login(PASSWORD));
    }

    private String now() {
        return Long.toString(managers.now.toEpochMilli());
    }

    private String page(Map<String, String> session, String address) {
        managers.now = managers.now.plusSeconds(2);
        var answer = Managers.ask(second, "GET", "/view" + address, session, "");
        assertThat(answer.status()).isEqualTo(200);
        return answer.answer();
    }

    private int status(Map<String, String> session) {
        return Managers.getPage(second, session).status();
    }

    private AskedExchange changePassword(Map<String, String> session, String began, String present) {
        return post(
                session, "own-password", Map.of("began", began, "present", present, "password", NEXT, "again", NEXT));
    }

    private String lastAudited() {
        var entry = managers.state().audit().lastEntry().getValue();
        return entry.getActor().getName() + " " + entry.getAction() + " " + AuditText.objects(entry);
    }

    @Test
    void aNewPasswordEndsTheOtherSessionsOnly() {
        var other = ann();
        var own = ann();

        assertThat(changePassword(own, now(), PASSWORD).status()).isEqualTo(200);

        assertThat(lastAudited()).isEqualTo("ann ChangePassword user ann");
        assertThat(status(other)).isEqualTo(401);
        assertThat(page(own, "/account"))
                .contains("You are ann, with the role viewer.", "this one")
                .doesNotContain(">End<");
        assertThat(login(NEXT).status()).isEqualTo(200);
        assertThat(login(PASSWORD).status()).isEqualTo(401);
        post(root, "sign-out", Map.of("user", "ann"));
        assertThat(status(own)).isEqualTo(401);
    }

    @Test
    void wrongPresentPasswordsChangeNothingAndAreDelayed() {
        var own = ann();
        var before = managers.state().userNamed("ann");

        assertThat(changePassword(own, now(), "wrong").answer()).contains("The current password is wrong");
        for (int i = 0; i < 6; i++) {
            changePassword(own, now(), "wrong");
        }

        assertThat(changePassword(own, now(), PASSWORD).status()).isEqualTo(429);
        assertThat(managers.state().userNamed("ann")).isEqualTo(before);
    }

    @Test
    void aUserEndsOwnSignInsAndNoOthers() {
        String ofRoot = now();
        var other = ann();
        String began = now();
        var own = ann();
        assertThat(page(own, "/account")).contains("Firefox on Linux", began).doesNotContain(ofRoot, "; <b>");

        assertThat(post(own, "end-own-session", Map.of("user", "", "began", ofRoot))
                        .status())
                .isNotEqualTo(200);
        assertThat(post(own, "end-own-session", Map.of("began", began)).status())
                .isEqualTo(200);

        assertThat(List.of(status(root), status(own), status(other))).containsExactly(200, 200, 401);
        assertThat(page(own, "/account")).doesNotContain(began);
    }

    @Test
    void anAdminEndsOneSignInOfAnyKindOnAllManagers() {
        var ann = ann();
        String ofAnn = now();
        managers.now = managers.now.plusSeconds(1);
        var link = managers.signIn(second);
        String ofLink = now();
        assertThat(lastAudited()).isEqualTo("root Login user root");
        assertThat(page(root, "/users")).contains(ofAnn, ofLink).containsOnlyOnce("this one");
        assertThat(page(root, "/users/ann")).contains(ofAnn).doesNotContain(ofLink);

        post(root, "end-session", Map.of("user", "", "began", ofLink));
        post(root, "end-session", Map.of("user", "ann", "began", ofAnn));

        assertThat(lastAudited()).isEqualTo("root EndSession user ann");
        assertThat(List.of(status(root), status(link), status(ann))).containsExactly(200, 401, 401);
        assertThat(page(root, "/users")).doesNotContain(ofAnn, ofLink);
    }

    @Test
    void aSignInIsOneWriteAndPagesAreNone() {
        long before = managers.state().version();
        var ann = ann();
        long after = managers.state().version();
        page(ann, "/account");

        assertThat(after).isEqualTo(before + 1);
        assertThat(managers.state().version()).isEqualTo(after);
    }

    @Test
    void aSignInWithoutAMajorityWorksAndIsNotListed() {
        managers.contact =
                new Freshness.Contact("n1", Optional.of(managers.now), 1, 3, Set.of(), "no majority", Map.of());

        assertThat(page(ann(), "/account"))
                .contains("None is listed", "no majority")
                .doesNotContain("this one");
    }

    @Test
    void aDeployerChangesAnImageOnThePageThatShowedIt() {
        var spec = ControlFixture.spec("web", "web:1");
        spec.getTaskBuilder().getContainerBuilder().addEnv("WORD=hunter2");
        var web = managers.control
                .services()
                .create(CreateServiceRequest.newBuilder().setSpec(spec).build())
                .getService();
        post(root, "user-role", Map.of("user", "ann", "was", "viewer", "role", "deployer"));
        var ann = ann();
        assertThat(page(ann, "/services/web"))
                .contains("/services/web/settings#image")
                .doesNotContain("hunter2");
        var form = Map.of("id", web.getId(), "version", "" + web.getMeta().getVersion(), "image", "web:2");

        assertThat(post(ann, "image", form).answer()).contains("is being updated to web:2", "there is no registry");

        assertThat(managers.state()
                        .serviceNamed("web")
                        .orElseThrow()
                        .getSpec()
                        .getTask()
                        .getContainer())
                .isEqualTo(web.getSpec().getTask().getContainer().toBuilder()
                        .setImage("web:2")
                        .build());
        assertThat(post(ann, "image", form).status()).isEqualTo(409);
    }

    @Test
    void peopleWithoutAnAccountAreToldWhatApplies() {
        var given = managers.sessions.startExternal("oidc:<i>bob", UserRole.DEPLOYER, managers.now);
        var bob = Map.of("Cookie", given.cookie(), "Muster-Key", given.key());

        assertThat(page(bob, "/account"))
                .contains("identity provider has signed you in")
                .doesNotContain("own-password", "<i>bob");
        assertThat(page(root, "/account")).contains("You signed in with a link").doesNotContain("own-password");
    }

    @Test
    void theSessionsOfARemovedAccountDoNotComeBackWithItsName() {
        var ann = ann();
        post(root, "remove-user", Map.of("user", "ann", "name", "ann"));
        addAnn();

        assertThat(status(ann)).isEqualTo(401);
    }

    @Test
    void listsAreBoundedAndDropWhatHasEnded() {
        var ends = DashboardState.getDefaultInstance();
        var link = ListedSession.newBuilder().setKeyId("a").setBeganMs(1).build();
        var provided = link.toBuilder().setName("oidc:bob").build();
        var next = link.toBuilder().setBeganMs(Duration.ofHours(13).toMillis()).build();

        assertThat(SessionLists.with(List.of(link, provided), next, ends, 5)).containsExactly(link, next);
        assertThat(SessionLists.with(List.of(link), next, ends, 1)).containsExactly(next);
        assertThat(SessionLists.with(List.of(link.toBuilder().setKeyId("b").build()), next, ends, 5))
                .containsExactly(next);
    }

    @Test
    void anAdminRevokesTheCertificateThatThePageShowed() {
        var client =
                ApiClient.newBuilder().setName("ci").setRole("deployer").setFingerprint(ByteString.fromHex("abcd"));
        managers.log.propose(new ChangeSetBuilder(managers.now, "test")
                .update(managers.state().cluster().orElseThrow().toBuilder()
                        .addApiClients(client)
                        .build())
                .build());
        assertThat(page(root, "/users")).contains("muster client rm ci", "abcd");

        assertThat(post(root, "revoke-client", Map.of("client", "ci", "name", "ci", "fingerprint", "ef"))
                        .status())
                .isEqualTo(409);
        post(root, "revoke-client", Map.of("client", "ci", "name", "ci", "fingerprint", "abcd"));

        assertThat(managers.state().cluster().orElseThrow().getApiClientsList()).isEmpty();
        assertThat(lastAudited()).isEqualTo("root RemoveClient client ci");
    }
}
