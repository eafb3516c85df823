package dev.muster.cli.swarm;

import dev.muster.api.ClusterSpec;
import dev.muster.api.InitRequest;
import dev.muster.api.InitResponse;
import dev.muster.api.LocalNodeState;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.node.NodeCommands;
import java.net.InetAddress;
import java.util.List;

/** {@code swarm init}. */
final class SwarmInit {

    private SwarmInit() {}

    static Flags flags() {
        return ClusterFlags.addTo(ExternalCaFlag.addTo(Consent.addTo(new Flags())
                .text("advertise-addr", "Address for other nodes: IP or interface, :PORT")
                .bool("autolock", "Lock managers: a manager needs the unlock key after each restart")
                .text("availability", "string", "active", "active, pause or drain")
                .text("data-path-addr", "Address for the containers' traffic: IP or interface")
                .count("data-path-port", "0", "UDP port for the containers' traffic (1024 to 49151; 0: 4789)")
                .list("default-addr-pool", "ipNetSlice", "Address pools for networks: CIDR", SwarmInit::checkCidr)
                .count("default-addr-pool-mask-length", "24", "Prefix length of networks from the pools")
                .bool("force-new-cluster", "Create a new cluster from this manager's state, with no other managers")
                .text("listen-addr", "node-addr", "0.0.0.0:2377", "Address to listen on")));
    }

    private static void checkCidr(String text) {
        int slash = text.indexOf('/');
        try {
            if (slash < 0 || !text.substring(slash + 1).matches("[0-9]{1,3}")) {
                throw new IllegalArgumentException(text);
            }
            InetAddress address = InetAddress.ofLiteral(text.substring(0, slash));
            int bits = Integer.parseInt(text.substring(slash + 1));
            if (bits > address.getAddress().length * 8) {
                throw new IllegalArgumentException(text);
            }
        } catch (IllegalArgumentException _) {
            throw new SyntaxFailure("invalid CIDR address: " + text);
        }
    }

    /** Refuses flags that cannot apply, because an existing cluster keeps the settings that it was created with. */
    private static void refuseFixedSettings(Invocation invocation) {
        for (String flag : List.of(
                "availability",
                "data-path-port",
                "default-addr-pool",
                "default-addr-pool-mask-length",
                "external-ca")) {
            if (invocation.has(flag) && inSwarm(invocation)) {
                throw new CommandFailure("--" + flag
                        + " cannot be combined with --force-new-cluster: the cluster keeps its current settings");
            }
        }
    }

    private static boolean inSwarm(Invocation invocation) {
        return Queries.self(invocation.daemon()).getState() != LocalNodeState.LOCAL_INACTIVE;
    }

    static void run(Invocation invocation) {
        Arguments flags = invocation.arguments();
        long port = flags.number("data-path-port");
        if (port != 0 && (port < 1024 || port > 49_151)) {
            throw new CommandFailure("--data-path-port " + port + ": expected a number from 1024 to 49151");
        }
        boolean force = flags.is("force-new-cluster");
        if (force) {
            refuseFixedSettings(invocation);
        }
        InitRequest request = InitRequest.newBuilder()
                .setForceNewCluster(force)
                .setListenAddress(force && !flags.has("listen-addr") ? "" : flags.text("listen-addr"))
                .setAdvertiseAddress(flags.text("advertise-addr"))
                .setDataPathAddress(flags.text("data-path-addr"))
                .setDataPathPort((int) port)
                .setAvailability(NodeCommands.availability(flags.text("availability")))
                .setAutolock(flags.is("autolock"))
                .setSpec(spec(flags))
                .addAllDefaultAddressPools(flags.list("default-addr-pool"))
                .setSubnetSize((int) flags.number("default-addr-pool-mask-length"))
                .build();
        if (force) {
            StateQuestions.askToForceNewCluster(invocation);
        }
        InitResponse response = invocation.call(NodeCalls.init(), request);
        invocation.print("Swarm initialized: current node (" + response.getNodeId() + ") is now a manager.\n");
        try {
            String token = SwarmCommands.token(invocation, true);
            invocation.print(SwarmCommands.joinText("worker", token, SwarmCommands.managerAddress(invocation)) + "\n");
            invocation.print(
                    "To add a manager to this swarm, run 'muster swarm join-token manager' and follow the instructions.\n");
            invocation.print(
                    "To install Muster on other hosts and add them over ssh, run 'muster node add USER@HOST'.\n");
        } finally {
            if (flags.is("autolock")) {
                SwarmLock.show(invocation);
            }
        }
    }

    private static ClusterSpec spec(Arguments flags) {
        ClusterSpec.Builder spec = ClusterSpec.newBuilder();
        ClusterFlags.apply(flags, spec);
        ExternalCaFlag.apply(flags, spec, "");
        return spec.build();
    }
}
