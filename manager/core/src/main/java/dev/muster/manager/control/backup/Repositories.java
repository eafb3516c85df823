package dev.muster.manager.control.backup;

import dev.muster.api.Repository;
import dev.muster.manager.control.request.ControlFailure;

/** The boundary to restic's repositories. Calls block, and throw {@link ControlFailure} with a message for users. */
public interface Repositories {
    /** For a control API that runs outside a daemon. */
    Repositories NONE = new Repositories() {
        @Override
        public Found open(Repository repository) {
            throw ControlFailure.unimplemented("this manager cannot reach a backup target");
        }

        @Override
        public void create(Repository repository) {
            throw new IllegalStateException("no repository was found missing");
        }
    };

    /** What is at a repository's address. */
    enum Found {
        /** The target answers, and has no repository there. */
        NOTHING,
        /** A repository that the password opens. */
        OPENED,
        /** A repository with another password. */
        WRONG_PASSWORD
    }

    Found open(Repository repository);

    void create(Repository repository);
}
