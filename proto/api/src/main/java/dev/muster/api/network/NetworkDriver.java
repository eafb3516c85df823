package dev.muster.api.network;

import dev.muster.api.NetworkSpec;
import dev.muster.api.text.LetterCase;
import java.util.Optional;

/** The kinds of networks that users create. */
public enum NetworkDriver {
    /** Connects the containers of all nodes. */
    OVERLAY,
    /** Connects the containers of one host, which is their router. */
    BRIDGE,
    /** Puts containers directly into a network of their host. */
    MACVLAN;

    /** The scope of networks that belong to one host. */
    public static final String LOCAL = "local";

    /** The scope of networks that belong to the cluster. */
    public static final String SWARM = "swarm";

    // The options of the drivers, with Docker's names.
    public static final String BRIDGE_NAME = "com.docker.network.bridge.name";
    public static final String ICC = "com.docker.network.bridge.enable_icc";
    public static final String MASQUERADE = "com.docker.network.bridge.enable_ip_masquerade";
    public static final String HOST_BINDING = "com.docker.network.bridge.host_binding_ipv4";
    public static final String PARENT = "parent";
    public static final String MACVLAN_MODE = "macvlan_mode";

    public String word() {
        return LetterCase.lower(name());
    }

    /** Whether this is the network's driver. A spec without a driver is that of an overlay. */
    public boolean drives(NetworkSpec spec) {
        return word(spec).equals(word());
    }

    public static String word(NetworkSpec spec) {
        return spec.getDriver().getName().isEmpty()
                ? OVERLAY.word()
                : spec.getDriver().getName();
    }

    /** The scope that the spec names, or else that of its driver. */
    public static String scope(NetworkSpec spec) {
        if (!spec.getScope().isEmpty()) {
            return spec.getScope();
        }
        return OVERLAY.drives(spec) && !spec.getConfigOnly() ? SWARM : LOCAL;
    }

    public static boolean isLocal(NetworkSpec spec) {
        return scope(spec).equals(LOCAL);
    }

    /** The value of an option that is on by default, in Go's spellings; empty for any other text. */
    public static Optional<Boolean> isOn(NetworkSpec spec, String option) {
        var value = LetterCase.lower(spec.getDriver().getOptionsOrDefault(option, "true"));
        return Optional.of(value.matches("1|t|true")).filter(on -> on || value.matches("0|f|false"));
    }
}
