package dev.muster.manager.image.registry;

import dev.muster.api.ClusterLogin;
import dev.muster.api.Timestamps;
import java.time.InstantSource;
import java.util.Optional;

/** Checks a login at its registry, with new credentials if it has a helper. Blocks; any thread. */
public record LoginCheck(RegistryAccess access, InstantSource clock) {
    private static final int MAX_ERROR = 500;

    /** A shorter password may be an ordinary word of the error, and the gap would then give it away. */
    private static final int MIN_HIDDEN = 9;

    /**
     * The outcome of a check.
     *
     * @param login with the credentials to keep, and with the result in its status
     * @param failure why the check has failed; the text is in the status
     */
    public record Result(ClusterLogin login, Optional<LoginFailure.Kind> failure) {}

    /** Runs the helper, if there is one, and then asks the registry, if that is wanted. */
    public Result run(ClusterLogin login, boolean askRegistry) {
        var next = login.toBuilder();
        // The time of the start, so that a refusal during the check leads to another.
        var began = Timestamps.of(clock.instant());
        next.getStatusBuilder().setCheckedAt(began).clearError().clearRefused();
        var secret = "";
        try {
            var credentials = login.getHelper().isEmpty()
                    ? Credentials.of(login)
                    : access.fromHelper(login.getHelper(), login.getId());
            secret = credentials.secret();
            next.setUsername(credentials.username()).setAuth(credentials.auth(login.getId()));
            if (askRegistry) {
                access.check(login.getId(), next.getAuth());
                next.getStatusBuilder().setSucceededAt(began);
            }
            return new Result(next.build(), Optional.empty());
        } catch (LoginFailure failure) {
            if (failure.kind() == LoginFailure.Kind.REFUSED) {
                // The earlier credentials may still work.
                next.setUsername(login.getUsername()).setAuth(login.getAuth());
            }
            next.getStatusBuilder().setError(shown(failure.text(), secret));
            return new Result(next.build(), Optional.of(failure.kind()));
        }
    }

    /** An error has the registry's own words, which may quote the request. */
    private static String shown(String error, String secret) {
        var line = (secret.length() < MIN_HIDDEN ? error : error.replace(secret, "***"))
                .replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.length() <= MAX_ERROR ? line : line.substring(0, MAX_ERROR) + "…";
    }
}
