package dev.muster.node.host;

import dev.muster.api.FeatureLevel;
import dev.muster.api.check.ContainerSpecCheck;
import dev.muster.api.container.NameRules;
import dev.muster.api.label.IngressLabel;
import dev.muster.net.OverlayConfig;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The daemon's options, from its command line and its config file. Every resource that is unique on a host (addresses,
 * ports, sockets, directories, the cgroup parent) is configurable, so that many daemons can run on one machine, each in
 * its own namespaces.
 */
@Command(
        name = "musterd",
        description = "The Muster daemon: runs a host's part of a cluster.",
        sortOptions = false,
        usageHelpAutoWidth = true,
        footer = {
            "",
            "Environment:",
            "      MUSTER_HEAP            Maximum heap size of the daemon, such as 2g or 800m (default: a quarter"
                    + " of the",
            "                               host's, 512m to 8g). Managers hold the cluster's state in it, which may"
                    + " take",
            "                               almost half of the smallest manager's heap.",
            "      MUSTERD_JAVA_OPTS      More options for the Java runtime."
        })
public final class DaemonOptions {
    /** The port that Docker uses by convention. */
    public static final int METRICS_PORT = 9323;

    @Option(
            names = "--config-file",
            paramLabel = "FILE",
            description = "Options in the form of Docker's daemon.json (default: ${DEFAULT-VALUE}, if it exists).")
    public Path configFile = Path.of("/etc/muster/daemon.json");

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "State of the node, of containerd and of volumes (default: ${DEFAULT-VALUE}).")
    public Path dataDir = Path.of("/var/lib/muster");

    @Option(
            names = "--run-dir",
            paramLabel = "DIR",
            description =
                    "Files that last until a reboot: secrets in memory, pinned namespaces (default: ${DEFAULT-VALUE}).")
    public Path runDir = Path.of("/run/muster");

    @Option(
            names = "--socket",
            paramLabel = "PATH",
            description = "The control socket; docker.sock beside it is a link to it (default: muster.sock in the run"
                    + " directory).")
    @Nullable
    public Path socket;

    @Option(
            names = "--socket-link",
            paramLabel = "PATH",
            description = "Make another link to the control socket, such as /var/run/docker.sock; may be repeated.")
    public List<Path> socketLinks = List.of();

    @Option(
            names = "--group",
            paramLabel = "NAME|GID",
            description = "Let this group use the control socket. Its members can become root on every node that this"
                    + " one manages (default: none; docker with --replace-docker).")
    @Nullable
    public String group;

    @Option(
            names = "--replace-docker",
            description = "Make the links volumes and containers in /var/lib/docker, unless Docker's data is there, and"
                    + " let the group docker use the control socket. The package muster-docker sets this.")
    public boolean replaceDocker;

    @Mixin
    public DashboardOptions dashboard = new DashboardOptions();

    @Option(
            names = "--docker-addr",
            paramLabel = "HOST:PORT",
            description = "Serve the API over TCP too, while this node is a manager, to clients with a certificate of"
                    + " `muster client create`: 0.0.0.0:2376, for example.")
    @Nullable
    public String dockerAddress;

    @Option(
            names = "--docker-name",
            paramLabel = "NAME",
            description = "Another name or address by which clients reach --docker-addr; may be repeated.")
    public List<String> dockerNames = List.of();

    @Option(
            names = "--tlscacert",
            paramLabel = "FILE",
            description =
                    "Use your own certificate authority for --docker-addr, on workers too. Every client with a certificate from it is an admin. Needs --tlscert and --tlskey.")
    @Nullable
    public Path tlsAuthority;

    @Option(names = "--tlscert", paramLabel = "FILE", description = "This daemon's certificate, with --tlscacert.")
    @Nullable
    public Path tlsCertificate;

    @Option(names = "--tlskey", paramLabel = "FILE", description = "The key of --tlscert.")
    @Nullable
    public Path tlsKey;

    @Option(
            names = "--metrics-addr",
            paramLabel = "HOST:PORT",
            description = "The address for Prometheus metrics, over plain HTTP; off disables it (default:"
                    + " ${DEFAULT-VALUE}). The pages have the names of services, nodes and images: open them to trusted"
                    + " networks only, or set --metrics-token-file.")
    public String metricsAddress = "127.0.0.1:" + METRICS_PORT;

    @Option(
            names = "--metrics-token-file",
            paramLabel = "FILE",
            description = "Answer only clients that send the token in this file (Authorization: Bearer).")
    @Nullable
    public Path metricsTokenFile;

    @Option(
            names = "--metrics-container-label",
            paramLabel = "LABEL",
            description = "A container label to add to container metrics, besides swarm's own; may be repeated.")
    public List<String> metricsContainerLabels = List.of();

    @Option(
            names = "--listen-addr",
            paramLabel = "HOST:PORT",
            description = "Where other nodes connect, unless init or join says otherwise (default: ${DEFAULT-VALUE}).")
    public String listenAddress = "0.0.0.0:2377";

    @Option(
            names = "--raft-port",
            paramLabel = "PORT",
            description = "The port for replication between managers (default: ${DEFAULT-VALUE}).")
    public int raftPort = 2378;

    @Option(
            names = "--advertise-addr",
            paramLabel = "IP|INTERFACE",
            description = "The address that other nodes use, unless init or join says otherwise.")
    @Nullable
    public String advertiseAddress;

    @Option(
            names = "--cgroup-parent",
            paramLabel = "PATH",
            description = "The parent cgroup of containers (default: ${DEFAULT-VALUE}).")
    public String cgroupParent = "/muster";

    @Mixin
    public RegistryOptions registries = new RegistryOptions();

    @Mixin
    public ContainerOptions containers = new ContainerOptions();

    @Option(names = "--containerd", paramLabel = "SOCKET", description = "Use this containerd instead of starting one.")
    @Nullable
    public Path containerd;

    @Option(
            names = "--oci-runtime",
            paramLabel = "PROGRAM",
            description =
                    "The program that starts containers: crun, runc, or the path of another one (default: crun, which"
                            + " starts them faster, where version 1.8 or later is installed and works; else runc).")
    @Nullable
    public String ociRuntime;

    @Option(
            names = "--egress-subnet",
            paramLabel = "CIDR",
            description = "The subnet for outgoing traffic of this host's containers (default: the first free one"
                    + " from 172.18.0.0/16 on).")
    public String egressSubnet = "";

    @Option(
            names = "--ip-forward-no-drop",
            description = "Let this host route between its other networks, also if Muster has switched forwarding on.")
    public boolean ipForwardNoDrop;

    @Option(
            names = "--open-firewall",
            description = "Keep marked rules in this host's other firewalls (Docker's, ufw, firewalld) that let"
                    + " containers, published ports and the tunnels between nodes pass.")
    public boolean openFirewall;

    @Option(
            names = "--no-ipv6-ports",
            description = "Give containers and published ports IPv4 only, and leave this host's IPv6 settings alone.")
    public boolean noIpv6Ports;

    @Option(
            names = "--no-bpf-shortcuts",
            description = "Load no BPF programs for overlay networks, and remove those of an earlier run. TCP is about"
                    + " a tenth slower.")
    public boolean noBpfShortcuts;

    @Option(
            names = "--name-prefix",
            paramLabel = "TEXT",
            description =
                    "Prefix for the names of this daemon's links and nftables tables (default: ${DEFAULT-VALUE}).")
    public String namePrefix = "mu";

    @Option(
            names = "--feature-level",
            paramLabel = "N",
            description = "As a manager, report no support for cluster features above this level: they stay"
                    + " off until all managers support them (default: ${DEFAULT-VALUE}, the highest).")
    public int featureLevel = FeatureLevel.CURRENT;

    @Option(names = "--label", paramLabel = "K=V", description = "An engine label of this node; may be repeated.")
    public Map<String, String> labels = Map.of();

    @Option(
            names = "--generic-resource",
            paramLabel = "KIND=N|KIND=NAME,...",
            description =
                    "Resources that services can request with --generic-resource: a number of a kind, or the names of each,"
                            + " which containers find in DOCKER_RESOURCE_KIND; may be repeated.")
    public List<String> genericResources = List.of();

    @Option(
            names = "--allow-privileged",
            description =
                    "Let services use this host's devices and --privileged. Even without it, a user who may create"
                            + " services can become root on this host, with a bind mount.")
    public boolean allowPrivileged;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            description = "DEBUG, INFO, WARNING or ERROR (default: ${DEFAULT-VALUE}).")
    public System.Logger.Level logLevel = System.Logger.Level.INFO;

    @Option(names = "--validate", description = "Check the file of --config-file and exit.")
    public boolean validate;

    @Option(names = "--version", description = "Print the version and exit.")
    public boolean version;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help and exit.")
    public boolean help;

    /** What the operator should know about the settings, such as keys that have no effect. */
    public List<String> notes = List.of();

    /** Throws {@link IllegalArgumentException} for the first value that no host could use. */
    void check() {
        registries.settings();
        containers.defaults();
        metricsPort();
        GenericResources.parse(genericResources);
        IngressLabel.problem(labels).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        Optional.ofNullable(dockerAddress).ifPresent(address -> HostPort.parse(address, 0));
        dockerNames.stream()
                .filter(name -> !name.isEmpty() && !ContainerSpecCheck.isAddress(name))
                .flatMap(name -> NameRules.problem("--docker-name", name.replaceFirst("^\\*\\.", "")).stream())
                .findFirst()
                .ifPresent(problem -> {
                    throw new IllegalArgumentException(problem);
                });
    }

    public Path socketPath() {
        Path given = socket;
        return given != null ? given : runDir.resolve("muster.sock");
    }

    /** The port for Prometheus; 0 if disabled. */
    public int metricsPort() {
        return metricsAddress.equals("off")
                ? 0
                : HostPort.parse(metricsAddress, METRICS_PORT).port();
    }

    Set<OverlayConfig.Permission> overlayPermissions() {
        var given = EnumSet.noneOf(OverlayConfig.Permission.class);
        if (openFirewall) {
            given.add(OverlayConfig.Permission.OPEN_FIREWALL);
        }
        if (ipForwardNoDrop) {
            given.add(OverlayConfig.Permission.ROUTING);
        }
        if (!noIpv6Ports) {
            given.add(OverlayConfig.Permission.IPV6_PORTS);
        }
        if (!noBpfShortcuts) {
            given.add(OverlayConfig.Permission.SHORTCUTS);
        }
        return given;
    }
}
