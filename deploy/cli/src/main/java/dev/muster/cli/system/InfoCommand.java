package dev.muster.cli.system;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.Durations;
import dev.muster.api.LocalNodeState;
import dev.muster.api.NodeInfoRequest;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.ProgramVersion;
import dev.muster.api.RouteSettings;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.host.HeartbeatPlan;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Outline;
import dev.muster.cli.output.Words;
import dev.muster.cli.transport.UnreachableFailure;
import dev.muster.host.DurationText;
import dev.muster.host.SizeText;
import java.time.Duration;
import java.util.List;

/** {@code muster info}. */
public final class InfoCommand {

    private InfoCommand() {}

    public static Command command() {
        return Command.of(
                "info",
                "[OPTIONS]",
                "Show information about the daemon and cluster",
                () -> new Flags().formatWithShorthand(),
                InfoCommand::run);
    }

    private static void run(Invocation invocation) {
        String format = invocation.text("format");
        if (!format.isEmpty()) {
            invocation.print(Inspection.render(
                    format, "info", Json.parse(invocation.daemon().json("/info"))));
            return;
        }
        Build build = Build.ofThisProgram();
        Outline client = new Outline().plain("Client: Muster");
        client.plain(" Version:    " + build.version());
        client.plain(" Host:       " + invocation.daemon().address());
        invocation.console().out().print(client.plain("").plain("Server:"));
        NodeInfoResponse node;
        try {
            node = invocation.call(
                    NodeCalls.nodeInfo(),
                    NodeInfoRequest.newBuilder().setPrograms(true).build());
        } catch (UnreachableFailure failure) {
            throw new CommandFailure("ERROR: " + failure.getMessage());
        }
        Outline out = new Outline();
        engine(out, node);
        swarm(out, node);
        host(out, node);
        invocation.console().out().print(out);
        node.getWarningsList()
                .forEach(warning -> invocation.warn(warning.startsWith("WARNING") ? warning : "WARNING: " + warning));
        HeartbeatPlan.warning(node.getCluster().getSpec()).ifPresent(warning -> invocation.warn("WARNING: " + warning));
    }

    private static void engine(Outline out, NodeInfoResponse node) {
        var containers = node.getContainers();
        out.plain(" Containers: " + (containers.getRunning() + containers.getPaused() + containers.getStopped()));
        out.plain("  Running: " + containers.getRunning());
        out.plain("  Paused: " + containers.getPaused());
        out.plain("  Stopped: " + containers.getStopped());
        out.plain(" Images: " + node.getImages());
        out.plain(" Server Version: " + node.getServerVersion());
        if (!node.getLogDriver().isEmpty()) {
            out.plain(" Logging Driver: " + node.getLogDriver());
        }
        out.plain(" Cgroup Driver: " + node.getCgroupDriver());
        out.plain(" Cgroup Version: " + node.getCgroupVersion());
        var plugins = Words.plugins(node.getPluginsList());
        if (!plugins.isEmpty()) {
            out.plain(" Plugins:");
            plugins.forEach((type, names) -> out.plain("  " + type + ": " + String.join(" ", names)));
        }
    }

    private static void swarm(Outline out, NodeInfoResponse node) {
        String state = LetterCase.lower(node.getState().name().substring("LOCAL_".length()));
        out.plain(" Swarm: " + state);
        if (node.getState() == LocalNodeState.LOCAL_INACTIVE || node.getState() == LocalNodeState.LOCAL_LOCKED) {
            return;
        }
        out.plain("  NodeID: " + node.getNodeId());
        if (!node.getError().isEmpty()) {
            out.plain("  Error: " + node.getError());
        }
        out.plain("  Is Manager: " + node.getControlAvailable());
        if (!node.getCluster().getId().isEmpty()) {
            cluster(out, node.getCluster(), node.getManagers(), node.getNodes());
        }
        out.plain("  Node Address: " + node.getNodeAddress());
        List<String> managers = node.getRemoteManagersList().stream()
                .map(peer -> peer.getAddress())
                .sorted()
                .toList();
        if (!managers.isEmpty()) {
            out.plain("  Manager Addresses:");
            managers.forEach(address -> out.plain("   " + address));
        }
    }

    private static void cluster(Outline out, Cluster cluster, int managers, int nodes) {
        ClusterSpec spec = cluster.getSpec();
        out.plain("  ClusterID: " + cluster.getId());
        out.plain("  Managers: " + managers);
        out.plain("  Nodes: " + nodes);
        out.plain("  Default Address Pool: " + String.join("  ", cluster.getDefaultAddressPoolsList()));
        out.plain("  SubnetSize: " + cluster.getSubnetSize());
        out.plain("  Data Path Port: " + cluster.getDataPathPort());
        out.plain("  Orchestration:");
        out.plain("   Task History Retention Limit: " + (spec.hasTaskHistoryLimit() ? spec.getTaskHistoryLimit() : 5));
        out.plain("  Raft:");
        out.plain("   Snapshot Interval: " + (spec.getSnapshotInterval() == 0 ? 10_000 : spec.getSnapshotInterval()));
        if (spec.getKeepOldSnapshots() > 0) {
            out.plain("   Number of Old Snapshots to Retain: " + spec.getKeepOldSnapshots());
        }
        // Swarm's values, as the API reports them. Muster's Raft timings are fixed.
        out.plain("   Heartbeat Tick: 1");
        out.plain("   Election Tick: 10");
        out.plain("  Dispatcher:");
        Duration heartbeat = Durations.positive(spec.getHeartbeatPeriod(), Duration.ofSeconds(5));
        out.plain("   Heartbeat Period: " + LetterCase.lower(DurationText.rough(heartbeat)));
        out.plain("  CA Configuration:");
        Duration expiry = Durations.positive(spec.getNodeCertExpiry(), Duration.ofDays(90));
        out.plain("   Expiry Duration: " + LetterCase.lower(DurationText.rough(expiry)));
        out.plain("   Force Rotate: " + spec.getCaForceRotate());
        String signing = spec.getSigningCaCertificatePem().toStringUtf8().strip();
        if (!signing.isEmpty()) {
            out.plain("   Signing CA Certificate: \n" + signing + "\n");
        }
        if (spec.getExternalCasCount() > 0) {
            out.plain("   External CAs:");
            spec.getExternalCasList().forEach(ca -> out.plain("     " + ca.getProtocol() + ": " + ca.getUrl()));
        }
        out.plain("  Autolock Managers: " + spec.getAutolock());
        out.plain("  Root Rotation In Progress: " + cluster.getRootCa().hasRotation());
        if (spec.hasNotifySecret()) {
            out.plain("  Notify Secret: " + spec.getNotifySecret());
        }
        if (spec.hasNotifyHeartbeatSecret()) {
            out.plain("  Notify Heartbeat Secret: " + spec.getNotifyHeartbeatSecret());
        }
        if (spec.hasRoutes()) {
            routes(out, spec.getRoutes());
        }
    }

    private static void routes(Outline out, RouteSettings routes) {
        var acme = routes.getAcme();
        out.plain("  Routes:");
        out.plain("   HTTP Port: " + (routes.getHttpPort() == 0 ? 80 : routes.getHttpPort()));
        out.plain("   HTTPS Port: " + (routes.getHttpsPort() == 0 ? 443 : routes.getHttpsPort()));
        setting(out, "Constraints", String.join(", ", routes.getConstraintsList()));
        setting(out, "Trusted Proxies", String.join(", ", routes.getTrustedProxiesList()));
        setting(out, "PROXY Protocol From", String.join(", ", routes.getProxyProtocolList()));
        setting(
                out,
                "Max Header Size",
                routes.getMaxHeaderBytes() == 0 ? "" : SizeText.memory(routes.getMaxHeaderBytes()));
        setting(out, "Dashboard Name", routes.getDashboard());
        setting(out, "ACME Email", acme.getEmail());
        setting(out, "ACME URL", acme.getUrl());
        setting(out, "ACME Root", acme.getRootPem().isEmpty() ? "" : "custom");
        setting(out, "ACME EAB Secret", acme.getEabSecret());
        setting(out, "ACME DNS Provider", acme.getDnsProvider());
        setting(out, "ACME DNS Secret", acme.getDnsSecret());
    }

    private static void setting(Outline out, String name, String value) {
        if (!value.isEmpty()) {
            out.plain("   " + name + ": " + value);
        }
    }

    private static void host(Outline out, NodeInfoResponse node) {
        out.plain(" Runtimes: " + node.getOciRuntime());
        out.plain(" containerd version: " + node.getContainerdVersion());
        out.plain(" " + node.getOciRuntime() + " version: " + node.getOciRuntimeVersion());
        programs(out, node.getProgramsList());
        out.plain(" Security Options:");
        node.getSecurityOptionsList()
                .forEach(each -> out.plain("  " + each.replace("name=", "").replace(",profile=", "\n   Profile: ")));
        out.plain(" Kernel Version: " + node.getKernelVersion());
        out.plain(" Operating System: " + node.getOperatingSystem());
        out.plain(" OSType: linux");
        out.plain(" Architecture: " + node.getArchitecture());
        out.plain(" CPUs: " + node.getCpus());
        out.plain(" Total Memory: " + SizeText.memory(node.getMemoryBytes()));
        out.plain(" Name: " + node.getHostname());
        out.plain(" Root Dir: " + node.getDataDir());
    }

    private static void programs(Outline out, List<ProgramVersion> programs) {
        if (!programs.isEmpty()) {
            out.plain(" Programs:");
        }
        for (var program : programs) {
            String version = program.getVersion().isEmpty() ? "installed" : program.getVersion();
            String problem =
                    (program.getVersion() + " " + program.getProblem()).strip() + " (for " + program.getPurpose() + ")";
            out.plain("  " + program.getName() + ": " + (program.getProblem().isEmpty() ? version : problem));
        }
    }
}
