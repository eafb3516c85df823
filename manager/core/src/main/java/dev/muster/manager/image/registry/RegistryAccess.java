package dev.muster.manager.image.registry;

/**
 * What a manager needs from its host to check a login. A boundary. Methods block, with their own time limits, and throw
 * {@link LoginFailure}.
 */
public interface RegistryAccess {
    /** For a manager without a registry client. */
    RegistryAccess NONE = new RegistryAccess() {
        @Override
        public void check(String registry, String auth) {
            throw new LoginFailure(LoginFailure.Kind.UNREACHABLE, "this manager has no registry client");
        }

        @Override
        public Credentials fromHelper(String helper, String registry) {
            throw new LoginFailure(LoginFailure.Kind.HELPER, "this manager runs no credential helpers");
        }
    };

    /**
     * Returns normally if the registry accepts the credentials.
     *
     * @param auth in the form of X-Registry-Auth
     */
    void check(String registry, String auth);

    /** Runs the program {@code docker-credential-HELPER}. */
    Credentials fromHelper(String helper, String registry);
}
