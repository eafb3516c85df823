package dev.muster.manager.dashboard;

import com.google.protobuf.ByteString;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.Names;
import dev.muster.api.RemoveSecretRequest;
import dev.muster.api.Secret;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.rpc.RpcFailure;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The secret that a setting names, as a form wants it. One request.
 *
 * @param name empty if the setting is cleared
 * @param content empty if it stays
 * @param existing the secret of that name, if the form has content for it
 */
record SettingSecret(String name, String content, Optional<Secret> existing) {

    /**
     * A form replaces only the secret that its setting already uses, never another that has the name.
     *
     * @param field has the name. Content without a name is stored under the name of this field.
     * @param used the name that the setting has now
     */
    static SettingSecret of(Calls calls, Form form, String field, String contentField, String used) {
        var content = form.optional(contentField).orElse("");
        var typed = form.text(field).strip();
        if (content.isEmpty()) {
            return new SettingSecret(typed, "", Optional.empty());
        }
        var name = typed.isEmpty() ? field.replaceFirst("-secret$", "") : typed;
        return of(new PayloadActions(calls).secrets(), name, content, name.equalsIgnoreCase(used));
    }

    /** Refuses to replace one of these secrets, unless the setting already has it: {@code used}. */
    static SettingSecret of(List<Secret> secrets, String name, String content, boolean used) {
        var existing = named(secrets, name);
        if (existing.isPresent() && !used) {
            throw new HttpFailure(
                    409,
                    "The secret " + name + " already exists. Type another name for the new one, or type"
                            + " only this name to use the secret as it is.");
        }
        return new SettingSecret(name, content, existing);
    }

    static Optional<Secret> named(List<Secret> secrets, String name) {
        return secrets.stream()
                .filter(secret -> Names.of(secret).equalsIgnoreCase(name))
                .findFirst();
    }

    boolean isTyped() {
        return !content.isEmpty();
    }

    /** As it will be stored. */
    Secret wanted() {
        var secret = existing.orElse(Secret.getDefaultInstance()).toBuilder();
        if (existing.isEmpty()) {
            secret.getSpecBuilder().getAnnotationsBuilder().setName(name);
        }
        secret.getSpecBuilder().setData(ByteString.copyFromUtf8(content));
        return secret.build();
    }

    String effect() {
        return existing.isEmpty()
                ? "The secret " + name + " is created."
                : "The secret " + name + " gets the new content. Services that use it get new tasks.";
    }

    String command() {
        return "muster secret " + (existing.isEmpty() ? "create " : "update ") + ShellWords.join(List.of(name))
                + " FILE";
    }

    /** Stores the secrets, and makes the change that needs them. If that is refused, no secret has changed. */
    static void storeWith(Calls calls, List<SettingSecret> typed, Runnable change) {
        var created = new ArrayList<String>();
        try {
            for (var secret : typed) {
                if (secret.existing.isEmpty()) {
                    var request = CreateSecretRequest.newBuilder()
                            .setSpec(secret.wanted().getSpec());
                    created.add(calls.call(ControlCalls.createSecret(), request.build())
                            .getSecret()
                            .getId());
                }
            }
            change.run();
        } catch (RpcFailure refusal) {
            for (var id : created) {
                calls.call(
                        ControlCalls.removeSecret(),
                        RemoveSecretRequest.newBuilder().setId(id).build());
            }
            throw refusal;
        }
        for (var secret : typed) {
            if (secret.existing.isPresent()) {
                var wanted = secret.wanted();
                calls.call(
                        ControlCalls.updateSecret(),
                        UpdateSecretRequest.newBuilder()
                                .setId(wanted.getId())
                                .setVersion(wanted.getMeta().getVersion())
                                .setReplace(true)
                                .setSpec(wanted.getSpec())
                                .build());
            }
        }
    }

    /** Without the content. */
    @Override
    public String toString() {
        return name;
    }
}
