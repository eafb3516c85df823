package dev.muster.api;

import dev.muster.api.text.LetterCase;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for the names of objects, with swarm's error messages. Names are compared without regard to case. Pure. */
public final class Names {
    private static final int SERVICE_LENGTH = 63;
    private static final Pattern DNS_COMPONENT = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9_-]*[a-zA-Z0-9])?");
    private static final Pattern FILE_NAME = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9-_.]{0,62}[a-zA-Z0-9])?");

    private static final char VERSION_MARK = '@';

    private Names() {}

    public static String of(Service service) {
        return of(service.getSpec());
    }

    public static String of(ServiceSpec spec) {
        return spec.getAnnotations().getName();
    }

    public static String of(Network network) {
        return network.getSpec().getAnnotations().getName();
    }

    public static String of(Secret secret) {
        return secret.getSpec().getAnnotations().getName();
    }

    public static String of(Config config) {
        return config.getSpec().getAnnotations().getName();
    }

    /** The problem with the name of a service or network; empty if the name is valid. */
    public static Optional<String> problemOfService(String name) {
        if (name.isEmpty()) {
            return Optional.of("meta: name must be provided");
        }
        if (!DNS_COMPONENT.matcher(name).matches()) {
            return Optional.of("name must be valid as a DNS name component");
        }
        if (name.length() > SERVICE_LENGTH) {
            return Optional.of("name must be 63 characters or fewer");
        }
        return Optional.empty();
    }

    /** The problem with the name of a secret or config; empty if the name is valid. */
    public static Optional<String> problemOfSecret(String name) {
        if (name.isEmpty()) {
            return Optional.of("name must be provided");
        }
        if (FILE_NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        return Optional.of("invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end character"
                + " must be [a-zA-Z0-9]");
    }

    /**
     * The name of a replaced version of a secret or config. Users cannot choose such a name.
     *
     * @param version from 1
     */
    public static String earlierVersion(String name, long version) {
        return name + VERSION_MARK + version;
    }

    public static boolean isEarlierVersion(String name) {
        return name.indexOf(VERSION_MARK) >= 0;
    }

    /** The name that all versions of a secret or config share, given the name of one version. */
    public static String withoutVersion(String name) {
        return isEarlierVersion(name) ? name.substring(0, name.indexOf(VERSION_MARK)) : name;
    }

    /** The form in which names are compared. */
    public static String key(String name) {
        return LetterCase.lower(name);
    }
}
