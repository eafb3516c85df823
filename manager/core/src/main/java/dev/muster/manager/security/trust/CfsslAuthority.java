package dev.muster.manager.security.trust;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ExternalCa;
import dev.muster.dial.ClientRequest;
import dev.muster.dial.HttpDialer;
import dev.muster.dial.Proxies;
import dev.muster.dial.ServerResponse;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.PeerIdentity;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The client for external CAs that speak cfssl's {@code sign}: a JSON request with the certificate request, the subject
 * and the names that the certificate is to have, over HTTPS with this manager's certificate. The server must show a
 * certificate under the root that it signs for, and in the name that the URL has.
 */
public final class CfsslAuthority implements ExternalAuthority {
    /** Swarm's timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** An answer is a chain in PEM and a few words; anything larger is not a valid answer. */
    private static final int MAX_ANSWER_BYTES = 256 * 1024;

    /** The profile that swarm asks a cfssl for, when it is to vouch for another root. */
    private static final String CROSS_SIGN_PROFILE = "CA";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Supplier<Optional<X509ExtendedKeyManager>> ownCertificate;
    private final Proxies proxies;

    /** @param ownCertificate the client certificate that this manager shows; empty before it has one */
    public CfsslAuthority(Supplier<Optional<X509ExtendedKeyManager>> ownCertificate, Proxies proxies) {
        this.ownCertificate = ownCertificate;
        this.proxies = proxies;
    }

    @Override
    public List<X509Certificate> sign(
            ExternalCa authority, X509Certificate root, byte[] request, PeerIdentity subject) {
        var body = body(authority, request);
        body.putObject("subject")
                .put("CN", subject.nodeId())
                .putArray("names")
                .addObject()
                .put("OU", subject.unit())
                .put("O", subject.clusterId());
        var hosts = body.putArray("hosts");
        CertificateAuthority.alternativeNames(subject).forEach(hosts::add);
        return post(authority, root, body);
    }

    @Override
    public X509Certificate crossSign(ExternalCa authority, X509Certificate root, byte[] request, String name) {
        var body = body(authority, request);
        body.putObject("subject").put("CN", name);
        body.putArray("hosts").add(name);
        body.put("profile", CROSS_SIGN_PROFILE);
        return post(authority, root, body).getFirst();
    }

    @Override
    public void reach(ExternalCa authority, X509Certificate root) {
        send(authority, root, url -> new ClientRequest("HEAD", url));
    }

    private static ObjectNode body(ExternalCa authority, byte[] request) {
        var body = JSON.createObjectNode();
        authority.getOptionsMap().forEach(body::put);
        return body.put("certificate_request", new String(request, StandardCharsets.US_ASCII));
    }

    private List<X509Certificate> post(ExternalCa authority, X509Certificate root, ObjectNode body) {
        var response = send(authority, root, url -> ClientRequest.post(url, "application/json", body.toString()));

        try {
            var answer = JSON.readTree(response.body());
            if (!answer.path("success").asBoolean()) {
                throw TrustFailure.temporary("the external CA at " + authority.getUrl() + " refused to sign (HTTP "
                        + response.statusCode() + "): " + errors(answer));
            }
            return Pem.readCertificates(
                    answer.path("result").path("certificate").asText().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException | PkiFailure e) {
            throw TrustFailure.temporary("the external CA at " + authority.getUrl() + " does not respond like cfssl"
                    + " (HTTP " + response.statusCode() + "): is this the URL of its sign endpoint?");
        }
    }

    private static String errors(JsonNode answer) {
        var messages = answer.path("errors")
                .valueStream()
                .map(error -> error.path("message").asText())
                .filter(text -> !text.isEmpty())
                .toList();
        return messages.isEmpty() ? "no reason given" : String.join("; ", messages);
    }

    private ServerResponse send(ExternalCa authority, X509Certificate root, Function<URI, ClientRequest> request) {
        var tls = tls(root);
        // A first address that does not answer leaves half of the time for the next.
        try (var dialer = new HttpDialer(tls, TIMEOUT.dividedBy(2), proxies)) {
            return dialer.fetch(request.apply(URI.create(authority.getUrl())), TIMEOUT, MAX_ANSWER_BYTES);
        } catch (IOException | IllegalArgumentException e) {
            throw TrustFailure.temporary(
                    "the external CA at " + authority.getUrl() + " cannot be reached: " + reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw TrustFailure.temporary("interrupted while asking the external CA at " + authority.getUrl());
        }
    }

    private static String reason(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null && !(cause instanceof ConnectException)) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private SSLContext tls(X509Certificate root) {
        try {
            var trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry("root", root);
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            var context = SSLContext.getInstance("TLS");
            context.init(ownCertificate.get().stream().toArray(KeyManager[]::new), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw TrustFailure.refused("TLS to external CAs cannot be set up: " + e.getMessage());
        }
    }
}
