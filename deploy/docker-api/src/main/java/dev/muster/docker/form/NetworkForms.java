package dev.muster.docker.form;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.muster.api.Driver;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.NetworkSpec;

/** The two forms of a {@link NetworkSpec}: one for networks as they appear in tasks, and one for the network routes. */
public final class NetworkForms {
    private static final Form<IpamConfig> CONFIG = Form.of(IpamConfig.getDefaultInstance())
            .some("Subnet")
            .some("Range")
            .some("Gateway");

    public static final Form<Ipam> IPAM = Form.of(Ipam.getDefaultInstance())
            .filled("Driver", "driver", SharedForms.DRIVER)
            .some("Configs", "configs", CONFIG);

    /** The form in swarm's objects. */
    public static final Form<NetworkSpec> NETWORK = Form.of(NetworkSpec.getDefaultInstance())
            .inline("annotations", SharedForms.LABELLED)
            .filled("DriverConfiguration", "driver", SharedForms.DRIVER)
            .some("IPv6Enabled", "ipv6")
            .some("Internal")
            .some("Attachable")
            .some("Ingress")
            .some("IPAMOptions", "ipam", IPAM)
            .fixed("Scope", TextNode.valueOf("swarm"));

    /** The form in the network routes. */
    public static final Form<IpamConfig> CREATED_CONFIG = Form.of(IpamConfig.getDefaultInstance())
            .some("Subnet")
            .some("IPRange", "range")
            .some("Gateway")
            .some("AuxiliaryAddresses", "auxiliary");

    private static final Form<Driver> CREATED_DRIVER =
            Form.of(Driver.getDefaultInstance()).some("Driver", "name").some("Options");

    private static final Form<Ipam> CREATED_IPAM = Form.of(Ipam.getDefaultInstance())
            .inline("driver", CREATED_DRIVER)
            .some("Config", "configs", CREATED_CONFIG);

    /** The body of a request to create a network. */
    public static final Form<NetworkSpec> CREATED = Form.of(NetworkSpec.getDefaultInstance())
            .inline("annotations", SharedForms.NAMED)
            .inline("driver", CREATED_DRIVER)
            .some("Scope")
            .fixed("EnableIPv4", BooleanNode.TRUE)
            .some("EnableIPv6", "ipv6")
            .some("IPAM", "ipam", CREATED_IPAM)
            .some("Internal")
            .some("Attachable")
            .some("Ingress")
            .some("ConfigOnly")
            .group(
                    "ConfigFrom",
                    spec -> !spec.getConfigFrom().isEmpty(),
                    Form.of(NetworkSpec.getDefaultInstance()).some("Network", "config_from"));

    private NetworkForms() {}
}
