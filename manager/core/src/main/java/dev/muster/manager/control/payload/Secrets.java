package dev.muster.manager.control.payload;

import dev.muster.api.CreateSecretRequest;
import dev.muster.api.CreateSecretResponse;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.GetSecretResponse;
import dev.muster.api.Kind;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.ListSecretsResponse;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.RemoveSecretResponse;
import dev.muster.api.Secret;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.UpdateSecretResponse;
import dev.muster.manager.consequence.OriginalFiles;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Secrets: written once, never shown again. */
public final class Secrets {
    private final Transactions transactions;
    private final PayloadCalls<Secret> calls;

    public Secrets(Transactions transactions, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.calls = new PayloadCalls<>(Secret.class, Kind.KIND_SECRET, transactions, clock, random);
    }

    public CreateSecretResponse create(CreateSecretRequest request) {
        return CreateSecretResponse.newBuilder()
                .setSecret(Redaction.shown(calls.create(request.getSpec())))
                .build();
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
        var filters = Filters.of(request.getFiltersList(), PayloadCalls.FILTERS);
        var response = ListSecretsResponse.newBuilder();
        var state = transactions.read();
        for (var secret : state.secrets().values()) {
            if (calls.isListed(secret, filters, request.getEarlier())) {
                response.addSecrets(Redaction.shown(secret));
                response.putUsers(secret.getId(), PayloadUse.users(state, ObjectKey.secret(secret.getId())));
            }
        }
        return response.build();
    }

    public UpdateSecretResponse update(UpdateSecretRequest request) {
        var report = new ChangeReport(request.getShowsConsequences(), request.getAcceptedList());
        var updated = calls.reportingTo(report)
                .update(request.getId(), request.getVersion(), request.getSpec(), request.getReplace());
        return UpdateSecretResponse.newBuilder()
                .setSecret(Redaction.shown(updated.object()))
                .putAllServices(updated.services())
                .addAllConsequences(report.consequences())
                .addAllWarnings(report.warnings())
                .addAllWarnings(updated.warnings())
                .build();
    }

    public RemoveSecretResponse remove(RemoveSecretRequest request) {
        if (request.getFromDocker()) {
            requireNotKept(transactions.read(), request.getId());
        }
        calls.remove(request.getId());
        return RemoveSecretResponse.getDefaultInstance();
    }

    /** Finds no secret by its name, because whoever gives the name means this secret. */
    private static void requireNotKept(ClusterState state, String id) {
        var secret =
                state.secret(id).orElse(Secret.getDefaultInstance()).getSpec().getAnnotations();
        OriginalFiles.keptByRemoval(state, secret.getLabelsOrDefault(StackCheck.NAMESPACE_LABEL, ""))
                .ifPresent(why -> {
                    throw ControlFailure.precondition(
                            why + " Or remove the secret " + secret.getName() + " by its name.");
                });
    }
}
