package dev.muster.worker.route;

import dev.muster.host.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What HAProxy needs of this host.
 *
 * @param path where the program is looked up
 * @param user to whom it changes once it has its ports
 * @param addresses on which it listens
 */
record ProxyHost(SearchPath path, String user, List<String> addresses) {
    static ProxyHost read() {
        boolean ipv6 = Files.exists(Path.of("/proc/net/if_inet6"));
        return new ProxyHost(SearchPath.ofProcess(), findUser(), ipv6 ? List.of("0.0.0.0", "::") : List.of("0.0.0.0"));
    }

    /** HAProxy's package adds a user. */
    private static String findUser() {
        try {
            return Path.of("/")
                    .getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName("haproxy")
                    .getName();
        } catch (IOException e) {
            return "nobody";
        }
    }
}
