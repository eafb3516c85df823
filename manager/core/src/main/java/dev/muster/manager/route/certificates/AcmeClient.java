package dev.muster.manager.route.certificates;

import dev.muster.api.HostCertificate;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The cluster's account at a CA. A boundary. Methods block and throw {@link OrderFailure}. Any thread. */
interface AcmeClient {
    /** When to renew (RFC 9773), and when to ask again. */
    record Advice(Instant start, Instant end, Optional<Instant> retryAfter) {}

    String thumbprint();

    /** The account's key, after the CA has accepted it. */
    PrivateKey registeredKey() throws InterruptedException;

    /** Empty if this CA gives none. */
    Optional<Advice> advice(X509Certificate certificate) throws InterruptedException;

    /**
     * Completes the certificate's stored order. If that has no URL yet, it places the order first.
     *
     * @param resumed whether an earlier attempt may have placed it
     * @param placed stores the URL
     */
    List<X509Certificate> order(
            HostCertificate certificate, boolean resumed, Optional<X509Certificate> replaced, Consumer<String> placed)
            throws InterruptedException;
}
