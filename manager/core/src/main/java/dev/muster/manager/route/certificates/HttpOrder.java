package dev.muster.manager.route.certificates;

import dev.muster.api.CertificateOrder;
import dev.muster.host.Backoff;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

/**
 * An order with the challenge HTTP-01 (RFC 8555). Each step follows from the status that the authority reports, so any
 * leader can go on with it. Blocks until it is done or interrupted.
 */
record HttpOrder(Login login, String host, ProxyWatch.Sleep sleep, InstantSource clock) {
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(3));
    private static final int MAX_SEARCHED = 100;
    private static final Pattern NOT_ANSWERED =
            Pattern.compile(".*:(dns|connection|unauthorized|incorrectResponse|tls|malformed)");

    /**
     * The URL of an order that was placed but not stored. Let's Encrypt lists no orders, but answers a repeated order
     * with the first one.
     */
    Optional<String> find() {
        try {
            return search();
        } catch (AcmeProtocolException | AcmeLazyLoadingException _) {
            // A list that cannot be read must not block the name for ever.
            return Optional.empty();
        }
    }

    private Optional<String> search() {
        if (login.getAccount().getJSON().contains("orders")) {
            var orders = login.getAccount().getOrders();
            for (int i = 0; i < MAX_SEARCHED && orders.hasNext(); i++) {
                var order = orders.next();
                if ((order.getStatus() == Status.PENDING || order.getStatus() == Status.READY)
                        && order.getIdentifiers().stream()
                                .allMatch(name -> name.getValue().equals(host))) {
                    return Optional.of(order.getLocation().toString());
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the order's URL. Naming the certificate that it replaces exempts it from rate limits. */
    String place(Optional<X509Certificate> replaced) throws AcmeException {
        var order = login.newOrder().domain(host);
        if (replaced.isEmpty() || !Authority.advises(login)) {
            return order.create().getLocation().toString();
        }
        try {
            return order.replaces(replaced.get()).create().getLocation().toString();
        } catch (AcmeRateLimitedException e) {
            throw e;
        } catch (AcmeServerException _) {
            // It may have been replaced already, as after a restore from a backup.
            return place(Optional.empty());
        }
    }

    List<X509Certificate> finish(CertificateOrder stored) throws AcmeException, IOException, InterruptedException {
        var order = login.bindOrder(URI.create(stored.getUrl()).toURL());
        var handled = EnumSet.noneOf(Status.class);
        var pause = PAUSES.first();
        while (true) {
            var retryAfter = order.fetch().orElse(Instant.EPOCH);
            var status = order.getStatus();
            if (status == Status.VALID) {
                return order.getCertificate().getCertificateChain();
            } else if (status == Status.INVALID) {
                throw failure(order);
            } else if (status == Status.PENDING && handled.add(status)) {
                trigger(order);
            } else if (status == Status.READY && handled.add(status)) {
                order.execute(stored.getRequest().toByteArray());
                pause = PAUSES.first();
            } else if (sleep.awaitClosed(
                    Collections.max(List.of(pause, Duration.between(clock.instant(), retryAfter))))) {
                throw new InterruptedException();
            } else {
                pause = PAUSES.next(pause);
            }
        }
    }

    private static void trigger(Order order) throws AcmeException {
        for (var authorization : order.getAuthorizations()) {
            if (authorization.getStatus() == Status.PENDING) {
                var challenge = authorization
                        .findChallenge(Http01Challenge.class)
                        .orElseThrow(() -> new OrderFailure(
                                OrderFailure.Kind.REFUSED, "the CA offers no HTTP challenge: use --acme-dns"));
                try {
                    if (challenge.getStatus() == Status.PENDING) {
                        challenge.trigger();
                    }
                } catch (AcmeServerException e) {
                    // A validation that an earlier leader began may have ended just now.
                    challenge.fetch();
                    if (challenge.getStatus() == Status.PENDING) {
                        throw e;
                    }
                }
            }
        }
    }

    private static OrderFailure failure(Order order) {
        var problem = order.getAuthorizations().stream()
                .flatMap(authorization -> authorization.getChallenges().stream())
                .flatMap(challenge -> challenge.getError().stream())
                .findFirst();
        boolean notAnswered = problem.filter(
                        one -> NOT_ANSWERED.matcher(one.getType().toString()).matches())
                .isPresent();
        return new OrderFailure(
                notAnswered ? OrderFailure.Kind.CHALLENGE : OrderFailure.Kind.REFUSED,
                problem.or(order::getError).map(Authority::words).orElse("the CA has ended the order"));
    }
}
