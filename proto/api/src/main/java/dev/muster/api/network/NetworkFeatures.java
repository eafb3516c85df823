package dev.muster.api.network;

import dev.muster.api.NetworkSpec;
import java.util.Optional;

/** The features that a network's spec requires of nodes and managers. Pure. */
public final class NetworkFeatures {

    /** The driver option that chooses the VXLAN identifier. Docker has one for each subnet; the first applies. */
    public static final String VNI = "com.docker.network.driver.overlay.vxlanid_list";

    /** The VXLAN identifier of the leases for failovers. Networks get theirs from 4096 on, unless users choose one. */
    public static final int LEASE_VNI = 3977;

    /** The driver option that asks for encryption. As in Docker, it does so with any value. */
    public static final String ENCRYPTED = "encrypted";

    /** The driver option that limits the MTU. */
    public static final String MTU = "com.docker.network.driver.mtu";

    private NetworkFeatures() {}

    public static boolean encrypted(NetworkSpec spec) {
        return spec.getDriver().containsOptions(ENCRYPTED);
    }

    public static Optional<Integer> vni(NetworkSpec spec) {
        return Optional.ofNullable(spec.getDriver().getOptionsMap().get(VNI))
                .map(list -> Integer.valueOf(list.split(",", 2)[0]));
    }
}
