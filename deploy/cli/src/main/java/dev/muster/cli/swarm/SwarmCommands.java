package dev.muster.cli.swarm;

import dev.muster.api.GetClusterRequest;
import dev.muster.api.JoinRequest;
import dev.muster.api.JoinResponse;
import dev.muster.api.LeaveRequest;
import dev.muster.api.NodeRole;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateClusterResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.node.NodeCommands;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.node.UnreachableManagers;
import java.util.List;

/** The commands of {@code muster swarm}. */
public final class SwarmCommands {

    private SwarmCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of("ca", "[OPTIONS]", "Show and rotate the root certificate", SwarmCa::flags, SwarmCa::run),
                Command.of(
                        "backup",
                        "[OPTIONS] [FILE|-]",
                        "Back up the cluster's state to a file or the backup target",
                        SwarmBackup::backupFlags,
                        SwarmBackup::backup),
                Command.of(
                        "confirm",
                        "[OPTIONS]",
                        "Let a restored cluster start and stop tasks, and make backups",
                        SwarmRestore::confirmFlags,
                        SwarmRestore::confirm),
                Command.of("init", "[OPTIONS]", "Create a cluster", SwarmInit::flags, SwarmInit::run),
                Command.of(
                        "join", "[OPTIONS] HOST:PORT", "Join a cluster", SwarmCommands::joinFlags, SwarmCommands::join),
                Command.of(
                        "join-token",
                        "[OPTIONS] (worker|manager)",
                        "Show and rotate join tokens",
                        SwarmCommands::tokenFlags,
                        SwarmCommands::joinToken),
                Command.of("leave", "[OPTIONS]", "Leave the cluster", SwarmCommands::leaveFlags, SwarmCommands::leave),
                Command.of(
                        "restore",
                        "[OPTIONS] [FILE|-]",
                        "Restore a cluster from a backup on this node",
                        SwarmRestore::flags,
                        SwarmRestore::run),
                Command.of("unlock", "", "Unlock this manager", Flags::none, SwarmLock::unlock),
                Command.of(
                        "unlock-key",
                        "[OPTIONS]",
                        "Show and rotate the unlock key",
                        SwarmLock::keyFlags,
                        SwarmLock::key),
                Command.of(
                        "update", "[OPTIONS]", "Change the cluster's settings", SwarmUpdate::flags, SwarmUpdate::run));
    }

    private static Flags joinFlags() {
        return new Flags()
                .text("advertise-addr", "Address for other nodes: IP or interface, :PORT")
                .text("availability", "string", "active", "active, pause or drain")
                .text("data-path-addr", "Address for the containers' traffic: IP or interface")
                .text("listen-addr", "node-addr", "0.0.0.0:2377", "Address to listen on")
                .text("token", "Join token of the cluster; -: read it from standard input")
                .text("token-file", "file", "", "File with the token, which keeps it out of the process list");
    }

    private static void join(Invocation invocation) {
        JoinRequest request = JoinRequest.newBuilder()
                .setListenAddress(invocation.text("listen-addr"))
                .setAdvertiseAddress(invocation.text("advertise-addr"))
                .setDataPathAddress(invocation.text("data-path-addr"))
                .addRemoteAddresses(invocation.first())
                .setToken(JoinTokenOption.read(invocation))
                .setAvailability(NodeCommands.availability(invocation.text("availability")))
                .build();
        JoinResponse response = invocation.call(NodeCalls.join(), request);
        String role = response.getRole() == NodeRole.ROLE_MANAGER ? "manager" : "worker";
        invocation.print("This node joined a swarm as a " + role + ".");
        if (response.getRole() == NodeRole.ROLE_MANAGER) {
            UnreachableManagers.warn(invocation, UnreachableManagers.known(invocation));
        }
    }

    private static Flags leaveFlags() {
        return Consent.addTo(new Flags())
                .bool("force", 'f', "Leave even if the cluster may lose its majority or its state");
    }

    private static void leave(Invocation invocation) {
        StateQuestions.askToLeave(invocation);
        var request = LeaveRequest.newBuilder().setForce(invocation.is("force")).build();
        var kept = invocation.call(NodeCalls.leave(), request).getKeptStates();
        invocation.print("Node left the swarm.");
        if (!kept.isEmpty()) {
            invocation.warn(
                    "The cluster's saved states stay in " + kept
                            + ", for `muster swarm restore FILE`. They contain its secrets: delete them if you do not need them.");
        }
    }

    private static Flags tokenFlags() {
        return new Flags().quiet("Show the token only").bool("rotate", "Create a new token, and revoke the old one");
    }

    private static void joinToken(Invocation invocation) {
        String role = invocation.first();
        boolean worker = role.equals("worker");
        if (!worker && !role.equals("manager")) {
            throw new CommandFailure("unknown role " + role);
        }
        if (invocation.is("rotate")) {
            ReadModifyWrite.make(() -> rotateToken(invocation, worker));
            if (!invocation.is("quiet")) {
                invocation.print("Successfully rotated " + role + " join token.\n");
            }
        }
        String token = token(invocation, worker);
        if (invocation.is("quiet")) {
            invocation.print(token);
        } else {
            invocation.print(joinText(role, token, managerAddress(invocation)) + "\n");
        }
    }

    private static UpdateClusterResponse rotateToken(Invocation invocation, boolean worker) {
        var change =
                UpdateClusterRequest.newBuilder().setRotateWorkerToken(worker).setRotateManagerToken(!worker);
        return SwarmUpdate.send(invocation, Queries.cluster(invocation), change);
    }

    static String token(Invocation invocation, boolean worker) {
        var cluster = invocation.call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance());
        String token = worker ? cluster.getWorkerToken() : cluster.getManagerToken();
        if (token.isEmpty()) {
            throw new CommandFailure("reading a join token needs the role admin");
        }
        return token;
    }

    /** This manager's own address, as others reach it. */
    static String managerAddress(Invocation invocation) {
        return NodeNames.get(invocation, "self").getManagerStatus().getAddress();
    }

    static String joinText(String role, String token, String address) {
        return "To add a " + role + " to this swarm, run the following command:\n\n    muster swarm join --token "
                + token + " " + address;
    }
}
