package dev.muster.cli.host;

import dev.muster.api.LocalNodeState;
import dev.muster.api.Node;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.VersionResponse;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.host.Packages.Deb;
import dev.muster.cli.node.NodeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what {@code node add} does with a host. Pure. A host that must not be added gets a {@link CommandFailure}.
 *
 * @param role empty if the user has named none
 * @param manager the version of the manager that the command talks to, which counts as the cluster's
 */
record AddPlan(
        Optional<NodeRole> role,
        Map<String, String> labels,
        AdvertiseAddress advertise,
        Packages packages,
        VersionResponse manager) {

    sealed interface Step {}

    /** The host is a node of the cluster already. */
    record Member(Node node) implements Step {}

    /** The host has to join, after the installation of the packages, if any. */
    record Join(HostFacts host, String address, List<Deb> install, List<String> warnings) implements Step {}

    Step decide(HostFacts host, List<Node> nodes) {
        if (host.daemon().isEmpty() && host.has("membership")) {
            throw new CommandFailure(
                    "it has cluster state, but its daemon does not respond: start it ('systemctl start musterd'), or"
                            + " delete the state ('apt purge muster', which keeps the volumes)");
        }
        Optional<Node> member = host.daemon().flatMap(daemon -> member(daemon, nodes));
        if (member.isPresent()) {
            requireAsWanted(member.get(), host);
            return new Member(member.get());
        }
        String address = advertise.of(host);
        List<String> warnings = new ArrayList<>(namesakes(host, address, nodes));
        List<Deb> install = install(host);
        Optional<PackageVersion> version = install.isEmpty()
                ? host.installed()
                : Optional.of(install.getFirst().version());
        String commit = manager.getGitCommit();
        if (version.isPresent() && !version.get().isOfCommit(commit) && !commit.equals("unknown")) {
            warnings.add("its package " + version.get() + " is a different build from the manager's (" + commit
                    + "): to install the same build on all nodes, run 'muster node upgrade'");
        }
        return new Join(host, address, install, warnings);
    }

    /** The node that a daemon is; empty if it is in no cluster. */
    static Optional<Node> member(NodeInfoResponse daemon, List<Node> nodes) {
        if (daemon.getState() == LocalNodeState.LOCAL_INACTIVE) {
            return Optional.empty();
        }
        if (daemon.getState() == LocalNodeState.LOCAL_LOCKED) {
            throw new CommandFailure(
                    "it is a locked manager, of this cluster or another: run 'muster swarm unlock' there");
        }
        if (daemon.getNodeId().isEmpty()) {
            throw new CommandFailure("it is in a cluster, but cannot report which one: "
                    + (daemon.getError().isEmpty() ? "its daemon is still starting, try again" : daemon.getError()));
        }
        return Optional.of(nodes.stream()
                .filter(node -> node.getId().equals(daemon.getNodeId()))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailure("it belongs to another cluster, or was removed from this one: run 'muster"
                                + " swarm leave' there (with --force on a manager)")));
    }

    /** Labels that a member lacks are added, because an interrupted run may have left them out. Nothing else changes. */
    private void requireAsWanted(Node node, HostFacts host) {
        String name = NodeNames.of(node);
        String member = "it is a member already, as " + name + ", but ";
        if (role.isPresent() && role.get() != node.getSpec().getRole()) {
            throw new CommandFailure(member
                    + (role.get() == NodeRole.ROLE_MANAGER
                            ? "a worker: use 'muster node promote "
                            : "a manager: use 'muster node demote ")
                    + name + "'");
        }
        labels.forEach((key, value) -> {
            String present = node.getSpec().getAnnotations().getLabelsOrDefault(key, value);
            if (!present.equals(value)) {
                throw new CommandFailure(member + "with the label " + key + "=" + present
                        + ": use 'muster node update --label-add " + key + "=" + value + " " + name + "'");
            }
        });
        String address = host.daemon().orElseThrow().getNodeAddress();
        if (!advertise.given().isEmpty() && !advertise.of(host).equals(address)) {
            throw new CommandFailure(member + "with the address " + address
                    + ": to change the address, run 'muster node set-address' there");
        }
    }

    /** Commands and constraints name nodes by their host names, so two working nodes must not share one. */
    private static List<String> namesakes(HostFacts host, String address, List<Node> nodes) {
        List<String> warnings = new ArrayList<>();
        for (Node node : nodes) {
            if (NodeNames.of(node).equals(host.name())) {
                String other = node.getStatus().getAddress();
                if (node.getStatus().getState() != NodeState.NODE_DOWN && !other.equals(address)) {
                    throw nameTaken(host, "the node at " + other);
                }
                warnings.add("an old node also has the name " + host.name() + ": remove it with 'muster node rm "
                        + node.getId() + "'");
            }
        }
        return warnings;
    }

    static CommandFailure nameTaken(HostFacts host, String by) {
        return new CommandFailure("its host name " + host.name() + " is already used by " + by
                + ": change it with 'hostnamectl set-hostname NAME'"
                + (host.daemon().isPresent() ? ", and restart musterd" : ""));
    }

    /** The manager's own build is the first choice. Otherwise it is the newest build of the cluster's version. */
    private List<Deb> install(HostFacts host) {
        String release = manager.getVersion();
        Optional<PackageVersion> installed = host.installed();
        Optional<String> present =
                installed.map(PackageVersion::release).or(() -> host.daemon().map(NodeInfoResponse::getServerVersion));
        if (present.filter(one -> withoutBuild(one).isAfter(withoutBuild(release)))
                .isPresent()) {
            throw new CommandFailure("it has Muster " + present.get() + ", which is newer than the cluster's " + release
                    + ": upgrade the cluster first");
        }
        List<Deb> offered = packages.fitting(host).stream()
                .filter(deb -> deb.version().release().equals(release))
                .filter(deb -> installed
                        .filter(version -> version.isAfter(deb.version()))
                        .isEmpty())
                .toList();
        Optional<Deb> best = offered.stream()
                .filter(deb -> deb.version().isOfCommit(manager.getGitCommit()))
                .findFirst()
                .or(() -> offered.stream().findFirst());
        boolean outdated = installed
                .filter(version -> !version.isOfCommit(manager.getGitCommit()))
                .flatMap(version -> best.filter(deb -> deb.version().isAfter(version)))
                .isPresent();
        if (present.equals(Optional.of(release)) && !outdated && !host.has("unfinished")) {
            return List.of();
        }
        Packages.requireApt(host);
        return packages.toInstall(
                best.orElseThrow(() -> packages.missing(
                        "a package of the cluster's version " + release + " for " + host.architecture(),
                        ", or first upgrade the cluster with 'muster node upgrade'")),
                host);
    }

    private static PackageVersion withoutBuild(String version) {
        return new PackageVersion(new PackageVersion(version).release());
    }
}
