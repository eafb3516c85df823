package dev.muster.manager.route;

import dev.muster.api.Secret;
import dev.muster.api.text.SyntaxFailure;
import java.util.regex.Pattern;

/** What binds the cluster's ACME account to a customer's account at the authority (RFC 8555, 7.3.4). */
public record ExternalAccount(String keyId, String macKey) {
    /** The key has at least 256 bits, in either kind of Base64. */
    private static final Pattern FORM = Pattern.compile("(\\p{Graph}{1,500}):([\\w+/-]{43,1000})={0,2}");

    /** Throws {@link SyntaxFailure}, which does not quote the secret. */
    public static ExternalAccount of(Secret secret) {
        var parts = FORM.matcher(RouteSecrets.text(secret).strip());
        if (!parts.matches()) {
            throw new SyntaxFailure(
                    "the secret of --acme-eab-secret must have one line: KEY_ID:HMAC_KEY, as provided by the CA");
        }
        return new ExternalAccount(
                parts.group(1), parts.group(2).replace('+', '-').replace('/', '_'));
    }

    @Override
    public String toString() {
        return keyId;
    }
}
