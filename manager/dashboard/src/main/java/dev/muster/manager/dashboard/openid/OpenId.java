package dev.muster.manager.dashboard.openid;

import dev.muster.api.Digests;
import dev.muster.dial.Proxies;
import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.session.GroupRoles;
import dev.muster.rpc.UserRole;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

/**
 * Logins with an OpenID Connect provider (Core 1.0, section 3.1, with PKCE, RFC 7636). Nothing is stored between the
 * two halves of a login: the secret values are derived from the state that the browser carries, using the managers'
 * shared secret. So any manager can finish a login that another has begun. Any thread; blocks while the provider is
 * asked.
 */
public final class OpenId {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int STATE_BYTES = 16;

    /** Anyone can start a login, so the load on this manager and on the provider must be limited. */
    private static final int MAX_CONCURRENT = 8;

    private static final String CALLBACK_PATH = "/signed-in";

    /**
     * The provider's settings.
     *
     * @param issuer the provider's address, as it appears in its tokens
     * @param client the dashboard's client id
     * @param secret the client secret; absent if there is none
     * @param scopes the scopes to ask for; empty: the usual ones
     * @param claim the claim that holds a person's groups, or a path to it
     * @param proxies the proxy for an address; throws {@link IllegalArgumentException} if it cannot be used
     */
    public record Settings(
            URI issuer,
            String client,
            Optional<Supplier<String>> secret,
            List<String> scopes,
            String claim,
            GroupRoles roles,
            Proxies proxies) {}

    /** A person whom the provider has authenticated. */
    public record Person(String name, UserRole role) {}

    private final Settings settings;
    private final ProviderCalls provider;
    private final BinaryOperator<String> seal;
    private final SecureRandom random;
    private final InstantSource clock;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

    /**
     * Does not contact the provider yet.
     *
     * @param seal derives a value from a purpose and a text; all managers get the same value, and nobody else can
     *     compute it
     * @throws IllegalArgumentException if the issuer is invalid
     */
    public OpenId(Settings settings, BinaryOperator<String> seal, SecureRandom random, InstantSource clock) {
        this.settings = settings;
        this.provider = new ProviderCalls(settings);
        this.seal = seal;
        this.random = random;
        this.clock = clock;
    }

    /** The provider's display name. */
    public String name() {
        return settings.issuer().getHost();
    }

    /**
     * Starts a login, and returns the address to send the browser to.
     *
     * @param site the dashboard's address, as the browser sees it: {@code https://HOST:PORT}
     */
    public String begin(String site) {
        return withPermit(() -> {
            ProviderCalls.Addresses addresses = provider.discover();
            byte[] bytes = new byte[STATE_BYTES];
            random.nextBytes(bytes);
            String unsealed = base64(bytes) + "." + clock.instant().toEpochMilli();
            String state = unsealed + "." + seal.apply("openid-state", unsealed);
            Map<String, String> query = new LinkedHashMap<>();
            query.put("response_type", "code");
            query.put("client_id", settings.client());
            query.put("redirect_uri", arrival(site));
            query.put("scope", addresses.scope());
            query.put("state", state);
            query.put("nonce", nonce(state));
            query.put(
                    "code_challenge",
                    base64(Digests.sha256().digest(verifier(state).getBytes(StandardCharsets.US_ASCII))));
            query.put("code_challenge_method", "S256");
            String address = addresses.authorization().toString();
            return address + (address.contains("?") ? "&" : "?") + ProviderCalls.form(query);
        });
    }

    /**
     * Finishes a login, and returns the person.
     *
     * @param code the code that the provider gave the browser
     * @param state the state that the browser took to the provider
     * @throws HttpFailure if the person may not sign in
     */
    public Person finish(String site, String code, String state) {
        requireOwn(state);
        return withPermit(() -> {
            ProviderCalls.Addresses addresses = provider.discover();
            ProviderCalls.Tokens tokens = provider.redeem(addresses, code, arrival(site), verifier(state));
            var check = new TokenCheck(settings, nonce(state), clock.instant());
            var claims =
                    new PersonClaims(check.claims(tokens.identity(), () -> provider.keys(addresses)), settings.claim());
            if (claims.isIncomplete() && addresses.person().isPresent()) {
                claims = claims.with(provider.person(addresses, tokens.access(), claims.subject()));
            }
            return claims.person(settings.roles());
        });
    }

    /** Requires that a manager of this cluster created the state recently. */
    private void requireOwn(String state) {
        int end = Math.max(0, state.lastIndexOf('.'));
        String unsealed = state.substring(0, end);
        boolean own = MessageDigest.isEqual(
                state.substring(end).getBytes(StandardCharsets.UTF_8),
                ("." + seal.apply("openid-state", unsealed)).getBytes(StandardCharsets.UTF_8));
        if (!own
                || clock.instant()
                        .isAfter(Instant.ofEpochMilli(Long.parseLong(unsealed.substring(unsealed.indexOf('.') + 1)))
                                .plus(TIMEOUT))) {
            throw new HttpFailure(
                    401, "This login took longer than 10 minutes, or was started elsewhere. Sign in again.");
        }
    }

    private String verifier(String state) {
        return seal.apply("openid-verifier", state);
    }

    private String nonce(String state) {
        return seal.apply("openid-nonce", state);
    }

    /** The redirect address. It is registered with the provider, which redirects browsers to no other address. */
    private static String arrival(String site) {
        if (!site.matches("https://[^/?#@\\s]+")) {
            throw new HttpFailure(400, "the dashboard's own address must be https://HOST:PORT, not " + site);
        }
        return site + CALLBACK_PATH;
    }

    private <T> T withPermit(Supplier<T> work) {
        if (!permits.tryAcquire()) {
            throw new HttpFailure(429, "too many people are signing in: try again in a moment");
        }
        try {
            return work.get();
        } finally {
            permits.release();
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
