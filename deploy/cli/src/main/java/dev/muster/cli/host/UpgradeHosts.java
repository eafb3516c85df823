package dev.muster.cli.host;

import dev.muster.api.Node;
import dev.muster.cli.node.NodeNames;
import dev.muster.cli.transport.DaemonAddress;
import java.util.List;
import java.util.Optional;

/**
 * Finds the ways to the hosts of {@code node upgrade}. Pure.
 *
 * @param manager how the command reaches its manager
 * @param self that manager's node
 * @param user for hosts that are given without one; if empty, that of {@code -H ssh://} or of ssh's settings
 */
record UpgradeHosts(DaemonAddress manager, Node self, String user) {

    /**
     * The way to one host.
     *
     * @param target empty for the host on which the command runs
     * @param node the node that the host should be, if that is known
     */
    record Way(String name, Optional<Target> target, Optional<Node> node) {}

    List<Way> ofNodes(List<Node> nodes) {
        return nodes.stream()
                .map(node -> new Way(NodeNames.of(node), target(node), Optional.of(node)))
                .toList();
    }

    List<Way> ofArguments(List<Target> targets) {
        return targets.stream()
                .map(target -> isLocal() && namesSelf(target)
                        ? new Way(target.name(), Optional.empty(), Optional.of(self))
                        : new Way(target.name(), Optional.of(withUser(target)), Optional.empty()))
                .toList();
    }

    private Optional<Target> target(Node node) {
        if (node.getId().equals(self.getId())) {
            if (isLocal()) {
                return Optional.empty();
            }
            if (manager instanceof DaemonAddress.Ssh ssh) {
                return Optional.of(new Target(ssh.user(), ssh.host(), ssh.port()));
            }
        }
        return Optional.of(withUser(new Target("", node.getStatus().getAddress(), "")));
    }

    /** Another socket may be forwarded from another host. */
    private boolean isLocal() {
        return manager instanceof DaemonAddress.Local && manager.toString().equals(DaemonAddress.DEFAULT);
    }

    private boolean namesSelf(Target target) {
        return target.port().isEmpty()
                && List.of("localhost", NodeNames.of(self), self.getStatus().getAddress())
                        .contains(target.host());
    }

    private Target withUser(Target target) {
        String usual = user.isEmpty() && manager instanceof DaemonAddress.Ssh ssh ? ssh.user() : user;
        return target.user().isEmpty() ? new Target(usual, target.host(), target.port()) : target;
    }
}
