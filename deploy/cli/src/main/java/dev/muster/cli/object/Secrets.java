package dev.muster.cli.object;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.Driver;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.PayloadUsers;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import java.util.List;
import java.util.Optional;

/** The calls for secrets. */
final class Secrets implements PayloadKind {

    @Override
    public String word() {
        return "secret";
    }

    @Override
    public String create(Invocation invocation, Annotations annotations, Optional<Driver> templating) {
        var spec = SecretSpec.newBuilder().setAnnotations(annotations);
        templating.ifPresent(spec::setTemplating);
        boolean hasFile = invocation.operands().size() == 2;
        String driver = invocation.text("driver");
        if (hasFile != driver.isEmpty()) {
            throw new CommandFailure(
                    hasFile ? "when using secret driver secret data must be empty" : "secret file is required");
        }
        if (hasFile) {
            spec.setData(Payload.read(invocation.operands().get(1), invocation.console()));
        } else {
            spec.setDriver(Driver.newBuilder().setName(driver));
        }
        var request = CreateSecretRequest.newBuilder().setSpec(spec).build();
        return invocation.call(ControlCalls.createSecret(), request).getSecret().getId();
    }

    @Override
    public List<Item> list(Invocation invocation) {
        var request =
                ListSecretsRequest.newBuilder().setEarlier(invocation.is("all")).addAllFilters(invocation.filters());
        var found = invocation.call(ControlCalls.listSecrets(), request.build());
        return found.getSecretsList().stream()
                .map(secret -> item(secret, found.getUsersOrDefault(secret.getId(), PayloadUsers.getDefaultInstance())))
                .toList();
    }

    @Override
    public Item get(Invocation invocation, String name) {
        var request = GetSecretRequest.newBuilder().setId(name).build();
        var found = invocation.call(ControlCalls.getSecret(), request);
        return item(found.getSecret(), found.getUsers());
    }

    private static Item item(Secret secret, PayloadUsers users) {
        var spec = secret.getSpec();
        return new Item(
                secret.getId(),
                secret.getMeta(),
                spec.getAnnotations(),
                secret.getPayloadVersion(),
                spec.getDriver().getName(),
                ByteString.EMPTY,
                users);
    }

    @Override
    public Updated update(Invocation invocation, Item before, Annotations annotations, ByteString data) {
        var request = UpdateSecretRequest.newBuilder()
                .setId(before.id())
                .setVersion(before.meta().getVersion())
                .setReplace(true)
                .setShowsConsequences(true)
                .addAllAccepted(Acceptance.names(invocation))
                .setSpec(SecretSpec.newBuilder().setData(data).setAnnotations(annotations));
        var response = invocation.call(ControlCalls.updateSecret(), request.build());
        ConsequenceLines.warn(invocation, response.getConsequencesList());
        Acceptance.noteUnused(invocation, response.getConsequencesList());
        response.getWarningsList().forEach(invocation::warn);
        return new Updated(response.getSecret().getMeta(), response.getServicesMap());
    }

    @Override
    public void remove(Invocation invocation, String name) {
        var request = RemoveSecretRequest.newBuilder().setId(name).build();
        invocation.call(ControlCalls.removeSecret(), request);
    }
}
