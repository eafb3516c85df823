package dev.muster.manager.security.login;

import dev.muster.api.User;
import java.time.Duration;

/** The result of a login with name and password. */
public sealed interface SignIn {
    /**
     * The password is right.
     *
     * @param user without the password
     */
    record Known(User user) implements SignIn {}

    /** There is no such user, or the password is wrong. The caller must not learn which. */
    record Unknown() implements SignIn {}

    /** There were too many failures or too many concurrent requests. The password was not checked. */
    record Later(Duration in) implements SignIn {}
}
