package dev.muster.manager.monitoring.notify;

import dev.muster.api.Secret;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.dial.Outbound;
import dev.muster.manager.route.RouteSecrets;
import java.util.Optional;

/** Sends a text to the receiver in a secret: a webhook, or a mail server. Any thread; blocks. */
public record Receivers(Webhooks webhooks) {

    public Receivers(Outbound outbound) {
        this(new Webhooks(outbound));
    }

    /** Why the secret is not a receiver. It quotes none of its content. */
    public static Optional<String> problem(Secret secret) {
        try {
            if (account(secret).isEmpty()) {
                return Webhooks.problem(secret).map(problem -> problem + ", or an smtps:// or smtp:// URL");
            }
        } catch (SyntaxFailure failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
        return Optional.empty();
    }

    /** Returns why the receiver has not taken the text. */
    public Optional<Webhooks.Failure> post(Secret secret, String text) {
        try {
            var account = account(secret);
            return account.isEmpty()
                    ? webhooks.post(secret, text)
                    : new MailDelivery(account.get(), webhooks.timeout()).send(text);
        } catch (SyntaxFailure failure) {
            return Webhooks.failure(String.valueOf(failure.getMessage()));
        }
    }

    private static Optional<MailAccount> account(Secret secret) {
        return !secret.getSpec().hasTemplating() && MailAccount.isMeant(RouteSecrets.text(secret))
                ? Optional.of(MailAccount.parse(RouteSecrets.text(secret)))
                : Optional.empty();
    }
}
