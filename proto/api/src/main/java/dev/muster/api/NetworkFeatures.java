package dev.muster.api;

/** The features that a network's spec requires of nodes and managers. Pure. */
public final class NetworkFeatures {
    /** The lowest feature level of agents that support encryption and several subnets. */
    public static final int AGENT_LEVEL = 3;

    /** The lowest feature level of agents that support IPv6 in networks. */
    public static final int IPV6_AGENT_LEVEL = 4;

    /** The driver option that asks for encryption. As in Docker, it does so with any value. */
    public static final String ENCRYPTED = "encrypted";

    /** The driver option that limits the MTU. */
    public static final String MTU = "com.docker.network.driver.mtu";

    private NetworkFeatures() {}

    public static boolean encrypted(NetworkSpec spec) {
        return spec.getDriver().containsOptions(ENCRYPTED);
    }

    /** The lowest feature level of agents that can join the network. */
    public static int agentLevel(NetworkSpec spec) {
        if (spec.getIpv6()) {
            return IPV6_AGENT_LEVEL;
        }
        return encrypted(spec) || spec.getIpam().getConfigsCount() > 1 ? AGENT_LEVEL : 0;
    }
}
