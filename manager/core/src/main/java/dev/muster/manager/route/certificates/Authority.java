package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.CertificateIssuer;
import dev.muster.api.HostCertificate;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.dial.HostAuthorities;
import dev.muster.dial.Outbound;
import dev.muster.manager.route.ExternalAccount;
import dev.muster.manager.route.HostCertificates;
import dev.muster.pki.ApiCertificates;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeServerException;

/** The ACME authority, and the cluster's account with it. Methods block and throw {@link OrderFailure}. Any thread. */
final class Authority implements AcmeClient {

    interface Requests<T> {
        T send(Login login) throws AcmeException, IOException, InterruptedException;
    }

    private final OrderSettings settings;
    private final CertificateIssuer account;
    private final KeyPair keys;
    private final Outbound outbound;
    private final ProxyWatch.Sleep sleep;
    private final InstantSource clock;
    private final ReentrantLock registering = new ReentrantLock();
    private volatile @Nullable SSLContext tls;
    private volatile @Nullable URL accountUrl;

    Authority(
            OrderSettings settings,
            CertificateIssuer account,
            Outbound outbound,
            ProxyWatch.Sleep sleep,
            InstantSource clock) {
        this.settings = settings;
        this.account = account;
        this.keys = new KeyPair(
                ApiCertificates.readKey(account.getPublicKey().toByteArray()),
                Pem.readSigningKey(account.getKeyPem().getBytes(UTF_8)));
        this.outbound = outbound;
        this.sleep = sleep;
        this.clock = clock;
    }

    @Override
    public String thumbprint() {
        return account.getThumbprint();
    }

    @Override
    public PrivateKey registeredKey() throws InterruptedException {
        return call(_ -> keys.getPrivate());
    }

    @Override
    public Optional<Advice> advice(X509Certificate certificate) throws InterruptedException {
        return call(login -> {
            if (!advises(login)) {
                return Optional.empty();
            }
            var advice = login.bindRenewalInfo(certificate);
            var retryAfter = advice.fetch();
            return Optional.of(
                    new Advice(advice.getSuggestedWindowStart(), advice.getSuggestedWindowEnd(), retryAfter));
        });
    }

    @Override
    public List<X509Certificate> order(
            HostCertificate certificate, boolean resumed, Optional<X509Certificate> replaced, Consumer<String> placed)
            throws InterruptedException {
        return call(login -> {
            var order = new HttpOrder(login, HostCertificates.host(certificate.getId()), sleep, clock);
            var stored = certificate.getOrder().toBuilder();
            if (stored.getUrl().isEmpty()) {
                var found = resumed ? order.find() : Optional.<String>empty();
                stored.setUrl(found.isPresent() ? found.get() : order.place(replaced));
                placed.accept(stored.getUrl());
            }
            return order.finish(stored.build());
        });
    }

    static boolean advises(Login login) throws AcmeException {
        return login.getSession().resourceUrlOptional(Resource.RENEWAL_INFO).isPresent();
    }

    /** Each call has its own session, because a session sends one request at a time. */
    <T> T call(Requests<T> requests) throws InterruptedException {
        var transport = open();
        try (transport) {
            return requests.send(login(new Session(URI.create(settings.url()), transport)));
        } catch (AcmeException
                | AcmeLazyLoadingException
                | AcmeProtocolException
                | IOException
                | SyntaxFailure
                | IllegalArgumentException e) {
            // The host may get another root, and the authority may have lost the account.
            tls = null;
            accountUrl = null;
            throw new OrderFailure(
                    transport.refused() ? OrderFailure.Kind.REFUSED : OrderFailure.Kind.TEMPORARY,
                    words(e),
                    transport.retryAfter());
        }
    }

    private AcmeTransport open() {
        try {
            var directory = URI.create(settings.url());
            return new AcmeTransport(tls(), outbound.proxies().to(directory));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException | PkiFailure e) {
            throw new OrderFailure(OrderFailure.Kind.TEMPORARY, words(e));
        }
    }

    private synchronized SSLContext tls() throws IOException, GeneralSecurityException {
        var context = tls;
        if (context == null) {
            var roots = settings.acme().getRootPem();
            var trust = roots.isEmpty()
                    ? HostAuthorities.trust(List.of())
                    : HostAuthorities.trustOnly(Pem.readCertificates(roots.getBytes(UTF_8)));
            context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            tls = context;
        }
        return context;
    }

    /** For a key that it knows, an authority answers with the existing account. So its URL need not be stored. */
    private Login login(Session session) throws AcmeException, InterruptedException {
        // Outside the lock, so that calls do not queue up to learn that the authority is down.
        var _ = session.resourceUrl(Resource.NEW_ACCOUNT);
        registering.lockInterruptibly();
        try {
            var known = accountUrl;
            if (known != null) {
                return session.login(known, keys);
            }
            var contact = URI.create("mailto:" + settings.acme().getEmail());
            var login = register(
                    session,
                    new AccountBuilder().useKeyPair(keys).addContact(contact).agreeToTermsOfService());
            if (login.getAccount().getContacts().stream().anyMatch(other -> !other.equals(contact))) {
                var change = login.getAccount().modify();
                change.getContacts().clear();
                change.addContact(contact).commit();
            }
            accountUrl = login.getAccountLocation();
            return login;
        } finally {
            registering.unlock();
        }
    }

    /** Some authorities accept the key of an external account only once, so it is sent only for a new account. */
    private Login register(Session session, AccountBuilder account) throws AcmeException {
        if (settings.eabSecret().isEmpty()) {
            return account.createLogin(session);
        }
        try {
            return new AccountBuilder().useKeyPair(keys).onlyExisting().createLogin(session);
        } catch (AcmeServerException e) {
            if (!e.getType().toString().endsWith(":accountDoesNotExist")) {
                throw e;
            }
            var external = ExternalAccount.of(settings.eabSecret().get());
            return account.withKeyIdentifier(external.keyId(), external.macKey())
                    .withMacAlgorithm("HS256")
                    .createLogin(session);
        }
    }

    static String words(Problem problem) {
        boolean needsBinding = problem.getType().toString().endsWith(":externalAccountRequired");
        return "the CA reports: " + problem
                + (needsBinding ? "; specify the key of your account at the CA with --acme-eab-secret" : "");
    }

    private String words(Throwable failure) {
        var cause = failure.getCause();
        if (cause != null && (failure instanceof AcmeLazyLoadingException || failure instanceof AcmeNetworkException)) {
            return words(cause);
        }
        var authority = "the CA at " + settings.url();
        return switch (failure) {
            case AcmeServerException refusal -> words(refusal.getProblem());
            case UnknownHostException _ -> authority + " has no address";
            // The JDK has no public type for an unknown root.
            case SSLHandshakeException _
            when String.valueOf(failure.getMessage()).contains("PKIX path building") ->
                authority + " has a certificate from an unknown root CA: specify that root with --acme-root";
            default ->
                authority + " cannot be used: "
                        + Objects.requireNonNullElse(
                                failure.getMessage(), "no connection to it or to the daemon's proxy");
        };
    }
}
