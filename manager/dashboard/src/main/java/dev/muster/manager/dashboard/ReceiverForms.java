package dev.muster.manager.dashboard;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.monitoring.notify.MailAccount;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the forms that add or change a receiver of notifications. One request.
 *
 * @param receivers the names of those that the cluster has
 */
record ReceiverForms(Calls calls, Form form, List<String> receivers) {

    SettingSecret webhook() {
        return secret("notify", text("url"));
    }

    SettingSecret email() {
        if (Stream.of("server", "user", "password", "from", "to", "root")
                .allMatch(name -> text(name).isEmpty())) {
            return secret("email", "");
        }
        try {
            var account = new MailAccount(
                    form.text("tls").equals("starttls"),
                    text("server"),
                    text("user"),
                    form.text("password"),
                    text("from"),
                    Stream.of(text("to").split("[\\s,;]+", -1))
                            .filter(address -> !address.isEmpty())
                            .toList(),
                    text("root"));
            return secret("email", account.secretText());
        } catch (SyntaxFailure failure) {
            throw new HttpFailure(400, Words.sentence(String.valueOf(failure.getMessage())));
        }
    }

    private String text(String name) {
        return form.text(name).strip();
    }

    /** Content without a name is a new receiver, under a name that is free. */
    private SettingSecret secret(String usualName, String content) {
        var typed = text("notify");
        if (typed.contains("/") || typed.contains(",")) {
            // The plan would show it, and a URL is a password.
            throw new HttpFailure(400, "“Name of the secret” takes one name, and no URL.");
        }
        var name =
                receivers.stream().filter(typed::equalsIgnoreCase).findFirst().orElse(typed);
        if (content.isEmpty()) {
            return new SettingSecret(name, "", Optional.empty());
        }
        var secrets = new PayloadActions(calls).secrets();
        if (name.isEmpty()) {
            name = usualName;
            for (int number = 2; SettingSecret.named(secrets, name).isPresent(); number++) {
                name = usualName + "-" + number;
            }
        }
        return SettingSecret.of(secrets, name, content, receivers.contains(name));
    }
}
