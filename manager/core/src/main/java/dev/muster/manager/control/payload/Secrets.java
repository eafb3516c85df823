package dev.muster.manager.control.payload;

import dev.muster.api.CreateSecretRequest;
import dev.muster.api.CreateSecretResponse;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.GetSecretResponse;
import dev.muster.api.Ids;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.ListSecretsResponse;
import dev.muster.api.Names;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.RemoveSecretResponse;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.UpdateSecretResponse;
import dev.muster.api.check.PayloadCheck;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ObjectKey;
import java.time.InstantSource;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Secrets: written once, never shown again. */
public final class Secrets {
    private static final Set<String> FILTERS = Set.of("id", "name", "names", "label");

    private final Transactions transactions;
    private final InstantSource clock;
    private final RandomGenerator random;

    public Secrets(Transactions transactions, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.clock = clock;
        this.random = random;
    }

    public CreateSecretResponse create(CreateSecretRequest request) {
        var spec = request.getSpec();
        ControlFailure.check(() -> PayloadCheck.secret(spec));
        var secret = Secret.newBuilder().setId(Ids.create(random)).setSpec(spec).build();
        var written = transactions.write("CreateSecret", Secret.class, (state, changes) -> {
            var name = spec.getAnnotations().getName();
            state.secretNamed(name).ifPresent(taken -> {
                throw ControlFailure.exists("secret " + name + " already exists");
            });
            var created = PayloadVersions.created(state, new Payload(secret));
            changes.create(created.object());
            return (Secret) created.object();
        });
        return CreateSecretResponse.newBuilder().setSecret(stored(written)).build();
    }

    public GetSecretResponse get(GetSecretRequest request) {
        var state = transactions.read();
        var secret = Lookup.secret(state, request.getId());
        return GetSecretResponse.newBuilder()
                .setSecret(Redaction.shown(secret))
                .setUsers(PayloadUse.users(state, ObjectKey.secret(secret.getId())))
                .build();
    }

    public ListSecretsResponse list(ListSecretsRequest request) {
        var filters = Filters.of(request.getFiltersList(), FILTERS);
        var response = ListSecretsResponse.newBuilder();
        var state = transactions.read();
        for (var secret : state.secrets().values()) {
            var annotations = secret.getSpec().getAnnotations();
            boolean asked = request.getEarlier() || !Names.isEarlierVersion(annotations.getName());
            if (asked
                    && filters.prefix("id", secret.getId())
                    && filters.namePrefix("name", annotations.getName())
                    && filters.exact("names", annotations.getName())
                    && filters.labels("label", annotations.getLabelsMap())) {
                response.addSecrets(Redaction.shown(secret));
                response.putUsers(secret.getId(), PayloadUse.users(state, ObjectKey.secret(secret.getId())));
            }
        }
        return response.build();
    }

    public UpdateSecretResponse update(UpdateSecretRequest request) {
        if (request.getReplace()) {
            return replace(request);
        }
        var written = transactions.write("UpdateSecret", Secret.class, (state, changes) -> {
            var secret = Lookup.secret(state, request.getId());
            if (secret.getMeta().getVersion() != request.getVersion()) {
                throw ControlFailure.outOfSequence();
            }
            requireOnlyLabels(secret.getSpec(), request.getSpec());
            var relabelled = relabelled(secret, request.getSpec());
            changes.update(relabelled);
            return relabelled;
        });
        return UpdateSecretResponse.newBuilder().setSecret(stored(written)).build();
    }

    private UpdateSecretResponse replace(UpdateSecretRequest request) {
        var id = Ids.create(random);
        var services = new TreeMap<String, String>();
        var written = transactions.write("UpdateSecret", Secret.class, (state, changes) -> {
            var secret = Lookup.secret(state, request.getId());
            PayloadUse.requireNewest("secret", secret.getSpec().getAnnotations().getName());
            if (secret.getMeta().getVersion() != request.getVersion()) {
                throw ControlFailure.outOfSequence();
            }
            var wanted = wanted(secret.getSpec(), request.getSpec());
            ControlFailure.check(() -> PayloadCheck.secret(wanted));
            var versions = new PayloadVersions(state, changes);
            var current = versions.put(
                    new Payload(secret),
                    new Payload(Secret.newBuilder().setId(id).setSpec(wanted).build()));
            versions.takeAlong(current);
            services.clear();
            services.putAll(versions.updateFollowers(clock.instant()));
            return (Secret) current.object();
        });
        return UpdateSecretResponse.newBuilder()
                .setSecret(stored(written))
                .putAllServices(services)
                .build();
    }

    /** Fields that the request omits stay unchanged, except the labels. */
    private static SecretSpec wanted(SecretSpec stored, SecretSpec said) {
        var wanted = stored.toBuilder();
        wanted.getAnnotationsBuilder()
                .clearLabels()
                .putAllLabels(said.getAnnotations().getLabelsMap());
        if (!said.getData().isEmpty()) {
            wanted.setData(said.getData());
        }
        if (said.hasTemplating()) {
            wanted.setTemplating(said.getTemplating());
        }
        return wanted.build();
    }

    public RemoveSecretResponse remove(RemoveSecretRequest request) {
        transactions.commit("RemoveSecret", (state, changes) -> {
            var secret = Lookup.secret(state, request.getId());
            PayloadUse.requireNone(state, new Payload(secret), Set.of());
            changes.delete(secret);
            return secret.getId();
        });
        return RemoveSecretResponse.getDefaultInstance();
    }

    /** Omitted data counts as unchanged: clients cannot read the data, so they cannot send it back. */
    static void requireOnlyLabels(SecretSpec stored, SecretSpec wanted) {
        if (!wanted.getAnnotations()
                        .getName()
                        .equalsIgnoreCase(stored.getAnnotations().getName())
                || (!wanted.getData().isEmpty() && !wanted.getData().equals(stored.getData()))
                || (wanted.hasDriver() && !wanted.getDriver().equals(stored.getDriver()))
                || (wanted.hasTemplating() && !wanted.getTemplating().equals(stored.getTemplating()))) {
            throw ControlFailure.invalid("only updates to Labels are allowed");
        }
    }

    static Secret relabelled(Secret secret, SecretSpec wanted) {
        var relabelled = secret.toBuilder();
        relabelled
                .getSpecBuilder()
                .getAnnotationsBuilder()
                .clearLabels()
                .putAllLabels(wanted.getAnnotations().getLabelsMap());
        return relabelled.build();
    }

    /** The secret as currently stored, or as it was written if it has been removed since. */
    private Secret stored(Secret written) {
        return Redaction.shown(transactions.afterwards().secret(written.getId()).orElse(written));
    }
}
