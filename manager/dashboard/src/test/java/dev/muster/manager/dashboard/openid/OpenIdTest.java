package dev.muster.manager.dashboard.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.muster.dial.HttpProxy;
import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.openid.OpenId.Person;
import dev.muster.manager.dashboard.session.GroupRoles;
import dev.muster.rpc.UserRole;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole login, as a browser would carry it, with a provider that signs its tokens. */
class OpenIdTest {
    private static final String SITE = "https://10.0.0.1:9377";
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @AutoClose
    private final Provider provider = new Provider(START);

    private Instant now = START;
    private List<String> scopes = List.of();
    private Optional<HttpProxy> proxy = Optional.empty();
    private OpenId manager = manager("operator");

    private OpenId manager(String role) {
        return manager("groups", "ops=" + role);
    }

    private OpenId manager(String claim, String group) {
        return new OpenId(
                new OpenId.Settings(
                        provider.issuer(),
                        Provider.CLIENT,
                        Optional.of(() -> Provider.SECRET),
                        scopes,
                        claim,
                        GroupRoles.parse(List.of(group)),
                        _ -> proxy),
                OpenIdTest::seal,
                new SecureRandom(),
                () -> now);
    }

    /** Of all managers. */
    private static String seal(String purpose, String text) {
        return UUID.nameUUIDFromBytes((purpose + text).getBytes(StandardCharsets.UTF_8)) + "-and-more-of-it";
    }

    private static String state(String address) {
        return Provider.form(URI.create(address).getRawQuery()).get("state");
    }

    private Person signIn() {
        String address = manager.begin(SITE);
        return manager.finish(SITE, provider.login(address), state(address));
    }

    private void isRefused(String why) {
        assertThatThrownBy(this::signIn).isInstanceOf(HttpFailure.class).hasMessageContaining(why);
    }

    @Test
    void groupsGiveTheRole() {
        assertThat(signIn()).isEqualTo(new Person("oidc:ann", UserRole.OPERATOR));
    }

    @Test
    void anotherManagerFinishesWhatOneHasBegun() {
        String address = manager.begin(SITE);
        assertThat(manager("admin").finish(SITE, provider.login(address), state(address)))
                .isEqualTo(new Person("oidc:ann", UserRole.ADMIN));
    }

    @Test
    void aCodeIsGoodOnceAndForItsOwnLogin() {
        String address = manager.begin(SITE);
        String code = provider.login(address);
        String other = state(manager.begin(SITE));
        assertThatThrownBy(() -> manager.finish(SITE, code, other)).hasMessageContaining("does not confirm");

        String second = provider.login(address);
        manager.finish(SITE, second, state(address));
        assertThatThrownBy(() -> manager.finish(SITE, second, state(address))).hasMessageContaining("does not confirm");
    }

    @Test
    void aLoginIsFinishedWithinTenMinutesOfABeginningHere() {
        String address = manager.begin(SITE);
        String code = provider.login(address);
        assertThatThrownBy(() -> manager.finish(SITE, code, "made.1767225600000.up"))
                .hasMessageContaining("started elsewhere");
        assertThatThrownBy(() -> manager.finish(SITE, code, "")).hasMessageContaining("started elsewhere");
        now = START.plus(Duration.ofMinutes(11));
        assertThatThrownBy(() -> manager.finish(SITE, code, state(address)))
                .hasMessageContaining("longer than 10 minutes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"issuer", "audience", "nonce", "expired", "future", "holder", "nobody"})
    void aTokenThatIsNotForThisLoginIsRefused(String wrong) {
        UnaryOperator<JWTClaimsSet.Builder> change = token -> switch (wrong) {
            case "issuer" -> token.issuer("http://127.0.0.1:1");
            case "audience" -> token.audience("another client");
            case "nonce" -> token.claim("nonce", "of another login");
            case "expired" -> token.expirationTime(Date.from(START.minusSeconds(120)));
            case "future" -> token.notBeforeTime(Date.from(START.plusSeconds(120)));
            case "holder" ->
                token.audience(List.of(Provider.CLIENT, "another client")).claim("azp", "another client");
            default -> token.subject(null);
        };
        provider.claims = change;
        isRefused("cannot be trusted");
    }

    @Test
    void aTokenOfAnotherKeyIsRefused() {
        provider.otherKey = Optional.of(Provider.key());
        isRefused("cannot be trusted");
        provider.otherKey = Optional.empty();
        provider.signsWithPublicKey = true;
        isRefused("cannot be trusted");
    }

    @Test
    void aUserWithoutAMappedGroupIsRefused() {
        provider.claims = token -> token.claim("groups", List.of("staff"));
        isRefused("ann is in no group that has a role here");
    }

    @Test
    void groupsThatTheTokenDoesNotHaveAreAskedFor() {
        provider.claims = token -> token.claim("groups", null).claim("preferred_username", null);
        provider.person = Map.of("sub", "4711", "email", "ann@example.com", "groups", "ops");
        assertThat(signIn()).isEqualTo(new Person("oidc:ann@example.com", UserRole.OPERATOR));
        provider.person = Map.of("sub", "somebody else", "groups", "ops");
        isRefused("is about a different user");
    }

    @Test
    void aProviderWithoutTlsIsNone() {
        var settings = new OpenId.Settings(
                URI.create("http://sso.example.com"),
                Provider.CLIENT,
                Optional.empty(),
                scopes,
                "groups",
                GroupRoles.parse(List.of("*=viewer")),
                _ -> proxy);
        assertThatThrownBy(() -> new OpenId(settings, OpenIdTest::seal, new SecureRandom(), () -> now))
                .hasMessageContaining("https://");
    }

    @Test
    void aProviderThatDoesNotAnswerIsNamed() {
        provider.close();
        assertThatThrownBy(() -> manager.begin(SITE))
                .hasMessageContaining("The identity provider " + provider.issuer() + " cannot be used now");
    }

    @Test
    void anAddressGivesARoleOnlyIfItIsVerified() {
        manager = manager("email", "ann@example.com=admin");
        provider.claims = token -> token.claim("email", "ann@example.com").claim("email_verified", false);
        isRefused("email_verified");
        provider.claims = token -> token.claim("email", "ann@example.com");
        isRefused("email_verified");

        provider.person = Map.of("sub", "4711", "email", "ann@example.com", "email_verified", "true");
        assertThat(signIn().role()).isEqualTo(UserRole.ADMIN);
        provider.claims = token -> token.claim("email_verified", true);
        provider.person = Map.of("sub", "4711", "email", "ann@example.com");
        isRefused("email_verified");
        provider.claims = token -> token.claim("email", "ann@example.com").claim("email_verified", true);
        assertThat(signIn().role()).isEqualTo(UserRole.ADMIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"realm_access.roles", "resource_access.my.app.roles", "https://example.com/roles"})
    void theClaimMayBeAPath(String path) {
        var roles = Map.of("roles", List.of("lead"));
        provider.claims = token -> token.claim("realm_access", roles)
                .claim("resource_access", Map.of("my.app", roles))
                .claim("https://example.com/roles", "lead");
        manager = manager(path, "lead=admin");

        assertThat(signIn().role()).isEqualTo(UserRole.ADMIN);
    }

    @Test
    void groupsThatWereTooManyToSendAreExplained() {
        provider.claims = token -> token.claim("groups", null).claim("_claim_names", Map.of("groups", "src1"));
        isRefused("application roles");
    }

    @Test
    void theScopesCanBeChosen() {
        assertThat(manager.begin(SITE)).contains("&scope=openid+profile+email+groups&");
        scopes = List.of("roles", "openid");
        assertThat(manager("admin").begin(SITE)).contains("&scope=openid+roles&");
    }

    @Test
    void aSignatureThatCannotBeCheckedIsExplained() {
        provider.signsWithPublicKey = true;
        isRefused("with HS256. At the provider, choose an RSA or ECDSA signing key");
        provider.algorithms = List.of("EdDSA");
        assertThatThrownBy(() -> manager.begin(SITE)).hasMessageContaining("with EdDSA. At the provider, choose");
    }

    @Test
    void theProviderIsReachedThroughTheProxy() {
        var address = InetSocketAddress.createUnresolved(
                provider.issuer().getHost(), provider.issuer().getPort());
        proxy = Optional.of(new HttpProxy(address, "u:p"));

        assertThat(signIn().name()).isEqualTo("oidc:ann");
        assertThat(provider.proxyLogin).contains("Basic dTpw");
    }
}
