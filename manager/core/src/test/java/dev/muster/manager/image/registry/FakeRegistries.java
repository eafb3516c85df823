package dev.muster.manager.image.registry;

import dev.muster.manager.control.service.ImageResolver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Registries that each accept one password of the user ci, and a helper that knows one. One thread at a time. */
public final class FakeRegistries implements ImageResolver, RegistryAccess {
    public static final String DIGEST = "@sha256:" + "a".repeat(64);

    /** By registry. Others do not answer. */
    public final Map<String, String> passwords = new HashMap<>(Map.of("r.example", "right"));

    /** The credentials of each request for an image. */
    public final List<String> sent = new ArrayList<>();

    /** Empty: the helper fails. */
    public String helperGives = "right";

    public int helperRuns;
    public Runnable duringCheck = () -> {};

    public static String auth(String registry, String password) {
        return new Credentials("ci", password).auth(registry);
    }

    private boolean accepts(String registry, String auth) {
        return auth.equals(auth(registry, passwords.getOrDefault(registry, "")));
    }

    @Override
    public Resolution resolve(String image, String auth) {
        sent.add(auth);
        boolean open = image.contains("/public") && auth.isEmpty();
        return open || accepts(image.replaceFirst("/.*", ""), auth)
                ? new Resolved(image + DIGEST, List.of())
                : new Refused("access denied");
    }

    @Override
    public RegistryAccess access() {
        return this;
    }

    @Override
    public void check(String registry, String auth) {
        duringCheck.run();
        if (!passwords.containsKey(registry)) {
            throw new LoginFailure(LoginFailure.Kind.UNREACHABLE, "no route to " + registry);
        }
        if (!accepts(registry, auth)) {
            throw new LoginFailure(LoginFailure.Kind.REFUSED, "refused: mistyped-1 is wrong");
        }
    }

    @Override
    public Credentials fromHelper(String helper, String registry) {
        helperRuns++;
        if (helperGives.isEmpty()) {
            throw new LoginFailure(LoginFailure.Kind.HELPER, "the helper failed");
        }
        return new Credentials("ci", helperGives);
    }
}
