package dev.muster.manager.dashboard.session;

import dev.muster.api.ListedSession;
import dev.muster.manager.security.login.SessionEnds;
import java.util.Optional;

/**
 * Who reads a page about sign-ins.
 *
 * @param name as the audit log has it
 * @param session empty if a proxy has signed the reader in
 * @param keyId identifies the secret of the sessions that are valid now
 */
public record Reader(String name, Optional<Session> session, String keyId) {
    /** How somebody has signed in. */
    public enum Way {
        PASSWORD,
        LINK,
        PROVIDER,
        PROXY;

        /** By the name that a session has. */
        public static Way of(String name) {
            if (name.equals(SessionEnds.OF_LINK)) {
                return LINK;
            }
            return name.startsWith(SessionEnds.OF_PROVIDER) ? PROVIDER : PASSWORD;
        }
    }

    public Way way() {
        return session.map(own -> Way.of(own.name())).orElse(Way.PROXY);
    }

    public boolean uses(ListedSession listed) {
        return session.filter(own ->
                        own.name().equals(listed.getName()) && own.began().toEpochMilli() == listed.getBeganMs())
                .isPresent();
    }
}
