package dev.muster.api.image;

import dev.muster.api.text.LetterCase;
import java.util.Optional;
import java.util.Set;

/** Identifies the registry that an address refers to. Clients and their files spell the same registry in many ways. */
public final class RegistryNames {

    /** Ends the error of a pull for which the cluster's login was of no use. The leader then checks that login. */
    public static final String LOGIN_TRIED = "The cluster's login was tried: see `muster registry ls`";

    /** Docker Hub's host in image names, in logins, and for requests. */
    private static final Set<String> DOCKER_HUB = Set.of("docker.io", "index.docker.io", "registry-1.docker.io");

    private static final String HTTPS_PORT = ":443";

    private RegistryNames() {}

    /** The canonical name of a registry: its host, and its port unless that is 443. */
    public static String normal(String address) {
        String bare = LetterCase.lower(address.strip()).replaceFirst("^https?://", "");
        int slash = bare.indexOf('/');
        String host = slash < 0 ? bare : bare.substring(0, slash);
        if (host.endsWith(HTTPS_PORT)) {
            host = host.substring(0, host.length() - HTTPS_PORT.length());
        }
        return DOCKER_HUB.contains(host) ? ImageReference.DOCKER_HUB : host;
    }

    /** The canonical name of an image's registry; empty for an image's id, and for text that names no image. */
    public static Optional<String> ofImage(String image) {
        return ImageReference.find(image).filter(found -> !found.isId()).map(found -> normal(found.registry()));
    }

    public static boolean same(String one, String other) {
        return normal(one).equals(normal(other));
    }
}
