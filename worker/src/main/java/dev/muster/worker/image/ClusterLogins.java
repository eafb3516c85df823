package dev.muster.worker.image;

import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.worker.image.ImageFailure.Kind;
import java.util.Map;
import java.util.Optional;

/** The cluster's logins that this node has for its tasks. They are in memory only. Thread-safe. */
public final class ClusterLogins {
    /** A request to a registry. */
    @FunctionalInterface
    public interface Request<T, E extends Exception> {
        /** Makes it with an X-Registry-Auth value, or with "". */
        T with(String auth) throws E;
    }

    /** By registry; empty while they are not known. */
    private volatile Optional<Map<String, String>> auths = Optional.of(Map.of());

    /** Replaces all logins: X-Registry-Auth values, by the canonical names of their registries. */
    public void set(Map<String, String> byRegistry) {
        auths = Optional.of(Map.copyOf(byRegistry));
    }

    /** Drops the logins until managers send them. Meanwhile a refused pull is tried again, and rejects no task. */
    public void awaitManagers() {
        auths = Optional.empty();
    }

    /** Makes a task's request with the login to the image's registry first, then with the service's own credentials. */
    public <T> T ask(ImageReference image, String own, Request<T, InterruptedException> request)
            throws InterruptedException {
        var known = auths;
        try {
            return ask(known.map(all -> all.get(RegistryNames.normal(image.registry()))), own, request);
        } catch (ImageFailure failure) {
            if (known.isEmpty() && isDenial(failure)) {
                throw new ImageFailure(
                        Kind.UNREACHABLE,
                        "waiting for a manager, which may have a login for this: " + failure.getMessage());
            }
            throw failure;
        }
    }

    /** Makes a request with the login first, if there is one, then with other credentials, which may be none. */
    public static <T, E extends Exception> T ask(Optional<String> login, String own, Request<T, E> request) throws E {
        if (login.isEmpty()) {
            return request.with(own);
        }
        try {
            return request.with(login.get());
        } catch (ImageFailure first) {
            // A wrong password is refused even for a public image, so a refusal is worth a try without credentials.
            if (!isDenial(first) || (first.kind() == Kind.NOT_FOUND && own.isEmpty())) {
                throw first;
            }
            try {
                return request.with(own);
            } catch (ImageFailure second) {
                if (!isDenial(second)) {
                    throw second;
                }
                throw first.kind() == Kind.NOT_FOUND ? first : first.despiteLogin();
            }
        }
    }

    /** Some registries say that an image is missing to those who may not read it. */
    private static boolean isDenial(ImageFailure failure) {
        return failure.kind() == Kind.UNAUTHORIZED || failure.kind() == Kind.NOT_FOUND;
    }
}
