package dev.muster.manager.dashboard;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.SecretSpec;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.dashboard.Outcome.Done;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Actions on secrets and configs. Any thread. */
final class PayloadActions {
    private final Supplier<Control> control;

    PayloadActions(Supplier<Control> control) {
        this.control = control;
    }

    Map<String, Function<Form, Outcome>> byName() {
        return Map.of(
                "create-secret", this::createSecret,
                "replace-secret", this::replaceSecret,
                "remove-secret", this::removeSecret,
                "create-config", this::createConfig,
                "replace-config", this::replaceConfig,
                "remove-config", this::removeConfig);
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

    private Done createSecret(Form form) {
        var spec = SecretSpec.newBuilder().setAnnotations(named(form)).setData(data(form));
        var created = control.get()
                .secrets()
                .create(CreateSecretRequest.newBuilder().setSpec(spec).build())
                .getSecret();
        return new Done("The secret " + created.getSpec().getAnnotations().getName() + " is there.");
    }

    private Done replaceSecret(Form form) {
        var secret = control.get()
                .secrets()
                .get(GetSecretRequest.newBuilder().setId(form.text("id")).build())
                .getSecret();
        form.saw(secret.getMeta().getVersion() - 1);
        var answer = control.get()
                .secrets()
                .update(UpdateSecretRequest.newBuilder()
                        .setId(secret.getId())
                        .setVersion(form.number("version"))
                        .setReplace(true)
                        .setSpec(secret.getSpec().toBuilder().setData(data(form)))
                        .build());
        return replaced(
                secret.getSpec().getAnnotations().getName(),
                answer.getServicesMap().values());
    }

    private Done removeSecret(Form form) {
        var secret = control.get()
                .secrets()
                .get(GetSecretRequest.newBuilder().setId(form.text("id")).build())
                .getSecret();
        String name = secret.getSpec().getAnnotations().getName();
        form.confirms(name);
        form.saw(secret.getMeta().getVersion() - 1);
        control.get()
                .secrets()
                .remove(RemoveSecretRequest.newBuilder().setId(secret.getId()).build());
        return new Done("The secret " + name + " is removed.");
    }

    private Done createConfig(Form form) {
        var spec = ConfigSpec.newBuilder().setAnnotations(named(form)).setData(data(form));
        var created = control.get()
                .configs()
                .create(CreateConfigRequest.newBuilder().setSpec(spec).build())
                .getConfig();
        return new Done("The config " + created.getSpec().getAnnotations().getName() + " is there.");
    }

    private Done replaceConfig(Form form) {
        var config = control.get()
                .configs()
                .get(GetConfigRequest.newBuilder().setId(form.text("id")).build())
                .getConfig();
        form.saw(config.getMeta().getVersion() - 1);
        var answer = control.get()
                .configs()
                .update(UpdateConfigRequest.newBuilder()
                        .setId(config.getId())
                        .setVersion(form.number("version"))
                        .setReplace(true)
                        .setSpec(config.getSpec().toBuilder().setData(data(form)))
                        .build());
        return replaced(
                config.getSpec().getAnnotations().getName(),
                answer.getServicesMap().values());
    }

    private Done removeConfig(Form form) {
        var config = control.get()
                .configs()
                .get(GetConfigRequest.newBuilder().setId(form.text("id")).build())
                .getConfig();
        String name = config.getSpec().getAnnotations().getName();
        form.confirms(name);
        form.saw(config.getMeta().getVersion() - 1);
        control.get()
                .configs()
                .remove(RemoveConfigRequest.newBuilder().setId(config.getId()).build());
        return new Done("The config " + name + " is removed.");
    }
}
