package dev.muster.manager.security.login;

import dev.muster.api.User;
import java.time.Duration;
import java.util.List;

/** The result of a login with name and password. */
public sealed interface SignIn {
    /**
     * The password is right, and so is the code if the user needs one.
     *
     * @param user without the password
     */
    record Known(User user) implements SignIn {}

    /** The user has set up a second factor, and is signed in. */
    record SetUp(User user, List<String> recoveryCodes) implements SignIn {}

    /** The password is right, and the user must also give a code. */
    record NeedsCode() implements SignIn {}

    /** The password is right, and the user must set up a second factor. */
    record NeedsSetup() implements SignIn {}

    /** There is no such user, or the password is wrong. The caller must not learn which. */
    record Unknown() implements SignIn {}

    /** There were too many failures or too many concurrent requests. The password was not checked. */
    record Later(Duration in) implements SignIn {}
}
