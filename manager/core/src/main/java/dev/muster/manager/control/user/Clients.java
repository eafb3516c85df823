package dev.muster.manager.control.user;

import com.google.protobuf.ByteString;
import dev.muster.api.ApiClient;
import dev.muster.api.Cluster;
import dev.muster.api.CreateClientRequest;
import dev.muster.api.CreateClientResponse;
import dev.muster.api.Durations;
import dev.muster.api.ListClientsRequest;
import dev.muster.api.ListClientsResponse;
import dev.muster.api.RemoveClientRequest;
import dev.muster.api.RemoveClientResponse;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.security.trust.ApiSigner;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.pki.ApiCertificates;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import java.security.PublicKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The clients that may use the API over TCP: each with a certificate and a role. */
public final class Clients {
    /** A certificate's common name has room for 64 characters (RFC 5280). */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}");

    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final Duration MAX_LIFETIME = Duration.ofDays(10 * 365);
    private static final Duration MIN_LIFETIME = Duration.ofMinutes(1);

    /** Clients are people and programs, not a fleet of machines. */
    private static final int MAX = 1000;

    private final Transactions transactions;
    private final ApiSigner signer;
    private final InstantSource clock;

    public Clients(Transactions transactions, ApiSigner signer, InstantSource clock) {
        this.transactions = transactions;
        this.signer = signer;
        this.clock = clock;
    }

    public CreateClientResponse create(CreateClientRequest request) {
        var name = request.getName();
        if (!NAME.matcher(name).matches()) {
            throw ControlFailure.invalid("invalid client name '" + name
                    + "': use 1 to 64 letters, digits and ._@-, starting with a letter or digit");
        }
        var role = Users.role(request.getRole());
        var lifetime = Durations.duration(request.hasLifetime(), request.getLifetime(), LIFETIME);
        if (lifetime.compareTo(MIN_LIFETIME) < 0 || lifetime.compareTo(MAX_LIFETIME) > 0) {
            throw ControlFailure.invalid(
                    "a client certificate must be valid for at least one minute and at most ten years");
        }
        var key = key(request);
        return transactions.commit("CreateClient", (state, changes) -> {
            var cluster = Lookup.cluster(state);
            requireRoom(cluster, name);
            var certificate = signed(() -> signer.client(cluster, key, name, lifetime));
            var client = ApiClient.newBuilder()
                    .setName(name)
                    .setRole(role.word())
                    .setFingerprint(ByteString.copyFrom(ApiCertificates.fingerprint(certificate)))
                    .setCreatedAt(Timestamps.of(clock.instant()))
                    .setExpiresAt(Timestamps.of(certificate.getNotAfter().toInstant()))
                    .build();
            changes.update(cluster.toBuilder().addApiClients(client).build());
            return CreateClientResponse.newBuilder()
                    .setClient(client)
                    .setCertificatePem(ByteString.copyFrom(Pem.certificates(List.of(certificate))))
                    .setRootCaPem(ByteString.copyFrom(Pem.certificates(ApiSigner.roots(cluster))))
                    .build();
        });
    }

    private static PublicKey key(CreateClientRequest request) {
        try {
            return ApiCertificates.readKey(request.getPublicKey().toByteArray());
        } catch (PkiFailure e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static void requireRoom(Cluster cluster, String name) {
        if (cluster.getApiClientsList().stream()
                .anyMatch(client -> client.getName().equals(name))) {
            throw ControlFailure.exists("client " + name + " already exists: remove it first to get a new certificate");
        }
        if (cluster.getApiClientsCount() >= MAX) {
            throw ControlFailure.precondition("there are " + MAX + " clients already: remove those that are not used");
        }
    }

    private static <T> T signed(Supplier<T> signing) {
        try {
            return signing.get();
        } catch (TrustFailure e) {
            throw ControlFailure.precondition(String.valueOf(e.getMessage()));
        }
    }

    public ListClientsResponse list(ListClientsRequest request) {
        return ListClientsResponse.newBuilder()
                .addAllClients(Lookup.cluster(transactions.read()).getApiClientsList())
                .build();
    }

    /** Removes a client. Its certificate is no longer accepted. */
    public RemoveClientResponse remove(RemoveClientRequest request) {
        transactions.commit("RemoveClient", (state, changes) -> {
            var cluster = Lookup.cluster(state);
            var left = cluster.getApiClientsList().stream()
                    .filter(client -> !client.getName().equals(request.getName()))
                    .toList();
            if (left.size() == cluster.getApiClientsCount()) {
                throw ControlFailure.notFound("client", request.getName());
            }
            changes.update(
                    cluster.toBuilder().clearApiClients().addAllApiClients(left).build());
            return left.size();
        });
        return RemoveClientResponse.getDefaultInstance();
    }
}
