package dev.muster.manager.dashboard.openid;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.muster.api.text.ShownText;
import dev.muster.http.HttpFailure;
import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Validates the token of a login (OpenID Connect Core 1.0, section 3.1.3.7): it must be signed by the provider, issued
 * for the dashboard and for this login, and not expired. Pure.
 */
record TokenCheck(OpenId.Settings settings, String nonce, Instant now) {
    private static final System.Logger LOG = System.getLogger(TokenCheck.class.getName());

    /** Only algorithms with a private key of the provider. Other signatures could be forged from public data. */
    private static final Set<JWSAlgorithm> SIGNATURES = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    /**
     * The token's claims about the person.
     *
     * @param keys the provider's keys, as a JWK set
     * @throws HttpFailure if it cannot be trusted
     */
    Map<String, Object> claims(String token, Supplier<String> keys) {
        var processor = new DefaultJWTProcessor<SecurityContext>();
        processor.setJWTClaimsSetVerifier(new Verifier());
        try {
            var unusable = unusable(
                    List.of(JWTParser.parse(token).getHeader().getAlgorithm().getName()));
            if (unusable.isPresent()) {
                throw new HttpFailure(502, "The identity provider's response cannot be trusted: " + unusable.get());
            }
            processor.setJWSKeySelector(
                    new JWSVerificationKeySelector<>(SIGNATURES, new ImmutableJWKSet<>(JWKSet.parse(keys.get()))));
            JWTClaimsSet claims = processor.process(token, null);
            // A token may have several audiences. Then it names the client that it was issued to.
            Object holder = claims.getClaim("azp");
            if (holder != null
                    ? !holder.equals(settings.client())
                    : claims.getAudience().size() > 1) {
                throw refused("it was issued to another client");
            }
            return claims.getClaims();
        } catch (BadJOSEException | JOSEException | ParseException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    /** What to set at a provider that signs with none but these algorithms; empty if one of them can be used. */
    static Optional<String> unusable(List<String> algorithms) {
        return algorithms.isEmpty()
                        || algorithms.stream().map(JWSAlgorithm::parse).anyMatch(SIGNATURES::contains)
                ? Optional.empty()
                : Optional.of("it protects its tokens with " + ShownText.line(String.join(", ", algorithms))
                        + ". At the provider, choose an RSA or ECDSA signing key for this client (RS256, PS256 or"
                        + " ES256), and no encryption");
    }

    private HttpFailure refused(String why) {
        LOG.log(System.Logger.Level.WARNING, "a token of {0} was refused: {1}", settings.issuer(), why);
        return new HttpFailure(401, "The identity provider's response cannot be trusted. Sign in again.");
    }

    private final class Verifier extends DefaultJWTClaimsVerifier<SecurityContext> {
        Verifier() {
            super(
                    settings.client(),
                    new JWTClaimsSet.Builder()
                            .issuer(settings.issuer().toString())
                            .claim("nonce", nonce)
                            .build(),
                    new HashSet<>(Set.of("sub", "iat", "exp")));
        }

        @Override
        protected Date currentTime() {
            return Date.from(now);
        }
    }
}
