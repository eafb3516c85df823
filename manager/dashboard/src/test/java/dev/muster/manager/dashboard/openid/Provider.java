package dev.muster.manager.dashboard.openid;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** An identity provider on the loopback, with real keys and tokens, which can be told to lie. */
final class Provider implements AutoCloseable {
    static final String CLIENT = "muster";
    static final String SECRET = "of the client";
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpServer http;
    private final ECKey key = key();
    private final Map<String, Map<String, String>> logins = new HashMap<>();
    private final Instant now;

    /** What is to be different about the next tokens. */
    UnaryOperator<JWTClaimsSet.Builder> claims = builder -> builder;

    Optional<ECKey> otherKey = Optional.empty();
    boolean signsWithPublicKey;
    Map<String, Object> person = Map.of("sub", "4711");
    List<String> algorithms = List.of("ES256");

    /** The login of the last request for the description, which this server also answers as its own proxy. */
    volatile Optional<String> proxyLogin = Optional.empty();

    Provider(Instant now) {
        this.now = now;
        try {
            http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        http.createContext("/.well-known/openid-configuration", exchange -> {
            proxyLogin = exchange.getRequestURI().isAbsolute()
                    ? Optional.ofNullable(exchange.getRequestHeaders().getFirst("Proxy-Authorization"))
                    : Optional.empty();
            answer(exchange, 200, description());
        });
        http.createContext("/keys", exchange -> answer(exchange, 200, new JWKSet(key.toPublicJWK()).toJSONObject()));
        http.createContext("/person", exchange -> answer(exchange, 200, person));
        http.createContext("/token", this::redeem);
        http.start();
    }

    static ECKey key() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("one").generate();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    URI issuer() {
        return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
    }

    private Map<String, Object> description() {
        return Map.of(
                "issuer", issuer().toString(),
                "authorization_endpoint", issuer() + "/authorize",
                "token_endpoint", issuer() + "/token",
                "jwks_uri", issuer() + "/keys",
                "userinfo_endpoint", issuer() + "/person",
                "id_token_signing_alg_values_supported", algorithms,
                "scopes_supported", List.of("openid", "groups"));
    }

    private static void answer(HttpExchange exchange, int status, Map<String, Object> content) throws IOException {
        byte[] body = JSON.writeValueAsBytes(content);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    static Map<String, String> form(String text) {
        return Arrays.stream(text.split("&", -1))
                .map(field -> field.split("=", 2))
                .collect(Collectors.toMap(
                        field -> field[0], field -> URLDecoder.decode(field[1], StandardCharsets.UTF_8)));
    }

    /** Somebody signs in at the address that the dashboard has made; returns the code. */
    String login(String address) {
        Map<String, String> asked = form(URI.create(address).getRawQuery());
        String code = "code" + logins.size();
        logins.put(code, asked);
        return code;
    }

    private void redeem(HttpExchange exchange) throws IOException {
        Map<String, String> form = form(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        String pair = Base64.getEncoder()
                .encodeToString((CLIENT + ":" + SECRET.replace(' ', '+')).getBytes(StandardCharsets.UTF_8));
        Map<String, String> login = logins.remove(form.getOrDefault("code", ""));
        boolean right = login != null
                && !form.containsKey("client_id") // As at Okta.
                && ("Basic " + pair).equals(exchange.getRequestHeaders().getFirst("Authorization"))
                && login.get("redirect_uri").equals(form.get("redirect_uri"))
                && login.get("code_challenge").equals(challenge(form.get("code_verifier")));
        if (right) {
            answer(exchange, 200, Map.of("access_token", "access", "id_token", token(login.get("nonce"))));
        } else {
            answer(exchange, 400, Map.of("error", "invalid_grant"));
        }
    }

    private static String challenge(String verifier) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(StandardCharsets.US_ASCII));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private String token(String nonce) {
        var content = claims.apply(new JWTClaimsSet.Builder()
                .issuer(issuer().toString())
                .audience(CLIENT)
                .subject("4711")
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plusSeconds(300)))
                .claim("nonce", nonce)
                .claim("preferred_username", "ann")
                .claim("groups", List.of("staff", "ops")));
        try {
            ECKey signing = otherKey.orElse(key);
            JWSSigner signer = signsWithPublicKey
                    ? new MACSigner(
                            Arrays.copyOf(key.toPublicJWK().toJSONString().getBytes(StandardCharsets.UTF_8), 64))
                    : new ECDSASigner(signing);
            var algorithm = signsWithPublicKey ? JWSAlgorithm.HS256 : JWSAlgorithm.ES256;
            var token = new SignedJWT(
                    new JWSHeader.Builder(algorithm).keyID(signing.getKeyID()).build(), content.build());
            token.sign(signer);
            return token.serialize();
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
