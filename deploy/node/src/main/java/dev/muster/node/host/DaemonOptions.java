package dev.muster.node.host;

import dev.muster.api.FeatureLevel;
import dev.muster.api.check.ContainerSpecCheck;
import dev.muster.api.container.NameRules;
import dev.muster.api.label.LabelPlace;
import dev.muster.manager.state.UpgradeGate;
import dev.muster.net.config.OverlayConfig;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        description = "The Muster daemon, which runs on every node of a cluster.",
        sortOptions = false,
        usageHelpAutoWidth = true,
        footer = {
            "",
            "`musterd --make-cache` makes the cache from which later daemons start faster. Systemd runs it.",
            "",
            "Environment:",
            "      MUSTER_HEAP            Maximum heap size of the daemon, such as 2g or 800m (default: a"
                    + " quarter of the",
            "                               host's memory, 512m to 8g). Managers hold the cluster's state in it, which"
                    + " may take",
            "                               almost half of the smallest manager's heap.",
            "      MUSTERD_JAVA_OPTS      More options for the Java runtime."
        })
public final class DaemonOptions {
    /** The port that Docker uses by convention. */
    public static final int METRICS_PORT = 9323;

    @Option(
            names = "--config-file",
            paramLabel = "FILE",
            description = "Options in the format of Docker's daemon.json (default: ${DEFAULT-VALUE}, if it exists).")
    public Path configFile = Path.of("/etc/muster/daemon.json");

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for the node's state, containerd and volumes (default: ${DEFAULT-VALUE}).")
    public Path dataDir = Path.of("/var/lib/muster");

    @Option(
            names = "--run-dir",
            paramLabel = "DIR",
            description = "Directory for runtime files, such as secrets and namespaces (default: ${DEFAULT-VALUE}).")
    public Path runDir = Path.of("/run/muster");

    @Option(
            names = "--socket",
            paramLabel = "PATH",
            description =
                    "The control socket; docker.sock in the same directory links to it (default: muster.sock in the"
                            + " run directory).")
    @Nullable
    public Path socket;

    @Option(
            names = "--socket-link",
            paramLabel = "PATH",
            description = "Create another link to the control socket, such as /var/run/docker.sock; may be repeated.")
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
            description = "Link /var/lib/docker/volumes and /var/lib/docker/containers to Muster's, unless they contain"
                    + " Docker's data, and let the docker group use the control socket. The muster-docker"
                    + " package sets this.")
    public boolean replaceDocker;

    @Mixin
    public DashboardOptions dashboard = new DashboardOptions();

    @Option(
            names = "--docker-addr",
            paramLabel = "HOST:PORT",
            description =
                    "On a manager, also serve the API over TCP, such as on 0.0.0.0:2376. Clients need a certificate"
                            + " from `muster client create`.")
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
                    "Use your own CA for --docker-addr, on workers too. Every client with a certificate from it is an"
                            + " admin. Needs --tlscert and --tlskey.")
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
            description =
                    "The address for Prometheus metrics, over plain HTTP; off disables it (default: ${DEFAULT-VALUE})."
                            + " Metrics contain service, node and image names: expose them to trusted networks only,"
                            + " or set --metrics-token-file.")
    public String metricsAddress = "127.0.0.1:" + METRICS_PORT;

    @Option(
            names = "--metrics-token-file",
            paramLabel = "FILE",
            description = "Require the token in this file for metrics (Authorization: Bearer).")
    @Nullable
    public Path metricsTokenFile;

    @Option(
            names = "--metrics-container-label",
            paramLabel = "LABEL",
            description = "A container label to add to container metrics, in addition to swarm's own; may be repeated.")
    public List<String> metricsContainerLabels = List.of();

    @Option(
            names = "--listen-addr",
            paramLabel = "HOST:PORT",
            description = "The listen address for other nodes, unless init or join sets one (default:"
                    + " ${DEFAULT-VALUE}).")
    public String listenAddress = "0.0.0.0:2377";

    @Option(
            names = "--raft-port",
            paramLabel = "PORT",
            description = "The port for replication between managers (default: ${DEFAULT-VALUE}).")
    public int raftPort = 2378;

    @Option(
            names = "--advertise-addr",
            paramLabel = "IP|INTERFACE",
            description = "The address that other nodes use, unless init or join sets one.")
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
                    "The OCI runtime: crun, runc or a path (default: crun, which starts containers faster, if version"
                            + " 1.8 or later is installed and works; otherwise runc).")
    @Nullable
    public String ociRuntime;

    @Option(
            names = "--egress-subnet",
            paramLabel = "CIDR",
            description = "The subnet for containers' outgoing traffic (default: the first free one, starting at"
                    + " 172.18.0.0/16).")
    public String egressSubnet = "";

    @Option(
            names = "--ip-forward-no-drop",
            description = "Let this host route between its other networks, even if Muster enabled IP forwarding.")
    public boolean ipForwardNoDrop;

    @Option(
            names = "--open-firewall",
            description =
                    "Add rules to this host's other firewalls (Docker, ufw, firewalld) to allow container traffic,"
                            + " published ports and tunnels between nodes.")
    public boolean openFirewall;

    @Option(
            names = "--no-ipv6-ports",
            description = "Use only IPv4 for containers and published ports; do not change this host's IPv6 settings.")
    public boolean noIpv6Ports;

    @Option(
            names = "--no-bpf-shortcuts",
            description =
                    "Do not use BPF programs for overlay networks, and remove existing ones. TCP is about 10 percent"
                            + " slower.")
    public boolean noBpfShortcuts;

    @Option(
            names = "--name-prefix",
            paramLabel = "TEXT",
            description = "Prefix for the names of this daemon's network interfaces and nftables tables (default:"
                    + " ${DEFAULT-VALUE}).")
    public String namePrefix = "mu";

    @Option(
            names = "--feature-level",
            paramLabel = "N",
            description = "As a manager, keep the cluster at this feature level, so that hosts with the last release"
                    + " can still join (default: ${DEFAULT-VALUE}, the highest).")
    public int featureLevel = FeatureLevel.CURRENT;

    @Option(names = "--label", paramLabel = "K=V", description = "An engine label of this node; may be repeated.")
    public Map<String, String> labels = Map.of();

    @Option(
            names = "--generic-resource",
            paramLabel = "KIND=N|KIND=NAME,...",
            description =
                    "Resources that services can request with --generic-resource: a count, or a list of names, which"
                            + " containers get in DOCKER_RESOURCE_KIND; may be repeated.")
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

    @Option(names = "--validate", description = "Validate the --config-file and exit.")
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
        UpgradeGate.checkOption(featureLevel);
        registries.settings();
        containers.defaults();
        metricsPort();
        GenericResources.parse(genericResources);
        LabelPlace.NODE.problem(labels).ifPresent(problem -> {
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
        return Objects.requireNonNullElse(socket, runDir.resolve("muster.sock"));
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
