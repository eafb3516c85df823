package dev.muster.manager.dashboard;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.Names;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.rpc.Rule;
import java.util.Collection;
import java.util.List;

/** Actions on secrets and configs. One request. */
record PayloadActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(PayloadActions::new, "id")
                .add(
                        "create-secret",
                        ControlCalls.createSecret().rule().objectIn(Rule.Place.BODY, "name"),
                        PayloadActions::createSecret)
                .add("replace-secret", ControlCalls.updateSecret().rule(), PayloadActions::replaceSecret)
                .add("remove-secret", ControlCalls.removeSecret().rule(), PayloadActions::removeSecret)
                .add(
                        "create-config",
                        ControlCalls.createConfig().rule().objectIn(Rule.Place.BODY, "name"),
                        PayloadActions::createConfig)
                .add("replace-config", ControlCalls.updateConfig().rule(), PayloadActions::replaceConfig)
                .add("remove-config", ControlCalls.removeConfig().rule(), PayloadActions::removeConfig);
    }

    private static Annotations.Builder named(Form form) {
        return Annotations.newBuilder().setName(form.text("name").strip());
    }

    private static ByteString data(Form form) {
        return ByteString.copyFrom(form.content("data", "file"));
    }

    /** @param services the names of the services that use it */
    private static Done replaced(String name, Collection<String> services) {
        return new Done(name + " is replaced."
                + (services.isEmpty()
                        ? ""
                        : " " + String.join(", ", services) + (services.size() == 1 ? " gets" : " get")
                                + " new tasks."));
    }

    List<Secret> secrets() {
        return calls.call(ControlCalls.listSecrets(), ListSecretsRequest.getDefaultInstance())
                .getSecretsList();
    }

    private Secret secret(Form form) {
        var request = GetSecretRequest.newBuilder().setId(form.text("id"));
        return calls.call(ControlCalls.getSecret(), request.build()).getSecret();
    }

    private Done createSecret(Form form) {
        var spec = SecretSpec.newBuilder().setAnnotations(named(form)).setData(data(form));
        var created = calls.call(
                        ControlCalls.createSecret(),
                        CreateSecretRequest.newBuilder().setSpec(spec).build())
                .getSecret();
        return new Done("The secret " + Names.of(created) + " is created.");
    }

    private Done replaceSecret(Form form) {
        Secret secret = secret(form);
        form.requireUnchanged(secret.getMeta().getVersion() - 1);
        var answer = calls.call(
                ControlCalls.updateSecret(),
                UpdateSecretRequest.newBuilder()
                        .setId(secret.getId())
                        .setVersion(form.number("version"))
                        .setReplace(true)
                        .addAllAccepted(form.accepted())
                        .setSpec(secret.getSpec().toBuilder().setData(data(form)))
                        .build());
        return replaced(Names.of(secret), answer.getServicesMap().values()).withWarnings(answer.getWarningsList());
    }

    private Done removeSecret(Form form) {
        Secret secret = secret(form);
        String name = Names.of(secret);
        form.requireConfirmation(name);
        form.requireUnchanged(secret.getMeta().getVersion() - 1);
        calls.call(
                ControlCalls.removeSecret(),
                RemoveSecretRequest.newBuilder().setId(secret.getId()).build());
        return new Done("The secret " + name + " is removed.").thenGoTo("/secrets");
    }

    private Config config(Form form) {
        var request = GetConfigRequest.newBuilder().setId(form.text("id"));
        return calls.call(ControlCalls.getConfig(), request.build()).getConfig();
    }

    private Done createConfig(Form form) {
        var spec = ConfigSpec.newBuilder().setAnnotations(named(form)).setData(data(form));
        var created = calls.call(
                        ControlCalls.createConfig(),
                        CreateConfigRequest.newBuilder().setSpec(spec).build())
                .getConfig();
        return new Done("The config " + Names.of(created) + " is created.");
    }

    private Done replaceConfig(Form form) {
        Config config = config(form);
        form.requireUnchanged(config.getMeta().getVersion() - 1);
        var answer = calls.call(
                ControlCalls.updateConfig(),
                UpdateConfigRequest.newBuilder()
                        .setId(config.getId())
                        .setVersion(form.number("version"))
                        .setReplace(true)
                        .addAllAccepted(form.accepted())
                        .setSpec(config.getSpec().toBuilder().setData(data(form)))
                        .build());
        return replaced(Names.of(config), answer.getServicesMap().values()).withWarnings(answer.getWarningsList());
    }

    private Done removeConfig(Form form) {
        Config config = config(form);
        String name = Names.of(config);
        form.requireConfirmation(name);
        form.requireUnchanged(config.getMeta().getVersion() - 1);
        calls.call(
                ControlCalls.removeConfig(),
                RemoveConfigRequest.newBuilder().setId(config.getId()).build());
        return new Done("The config " + name + " is removed.").thenGoTo("/configs");
    }
}
