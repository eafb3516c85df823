package dev.muster.cli.node;

import com.google.protobuf.Timestamp;
import dev.muster.api.Node;
import dev.muster.api.Reachability;
import dev.muster.api.Task;
import dev.muster.api.container.DeviceUse;
import dev.muster.api.node.NodeProblems;
import dev.muster.cli.output.Outline;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Words;
import dev.muster.host.SizeText;
import dev.muster.stack.grammar.NanoCpus;
import java.util.List;
import java.util.stream.Collectors;

/** {@code node inspect --pretty}: one node in a readable form. */
final class NodePretty {

    private NodePretty() {}

    static String render(Node node, List<DeviceUse> devices) {
        var description = node.getDescription();
        Outline out = new Outline().line("ID", node.getId());
        out.lineIf("Name", node.getSpec().getAnnotations().getName());
        out.labels("Labels", node.getSpec().getAnnotations().getLabelsMap());
        out.line("Hostname", description.getHostname());
        Timestamp joined = node.getMeta().getCreatedAt();
        out.line("Joined at", RelativeTime.stamp(joined));
        out.section("Status").line("State", Words.state(node.getStatus().getState()));
        out.lineIf("Message", node.getStatus().getMessage());
        NodeProblems.of(node).forEach(problem -> out.line("Problem", problem));
        out.line("Availability", Words.availability(node.getSpec().getAvailability()));
        out.lineIf("Address", node.getStatus().getAddress()).end();
        if (node.hasManagerStatus()) {
            Reachability reachability = node.getManagerStatus().getReachability();
            out.section("Manager Status")
                    .line("Address", node.getManagerStatus().getAddress());
            out.line("Raft Status", Words.reachability(reachability));
            out.line("Leader", node.getManagerStatus().getLeader() ? "Yes" : "No")
                    .end();
        }
        out.section("Platform")
                .line("Operating System", description.getPlatform().getOs());
        out.line("Architecture", description.getPlatform().getArchitecture()).end();
        out.section("Resources")
                .line("CPUs", NanoCpus.format(description.getResources().getNanoCpus()));
        out.line("Memory", SizeText.memory(description.getResources().getMemoryBytes()))
                .end();
        out.list("Devices", devices, NodePretty::device);
        plugins(out, node);
        out.lineIf(
                "Opened Firewalls", String.join(", ", description.getNetwork().getOpenedFirewallsList()));
        int linkMtu = description.getNetwork().getLinkMtu();
        out.lineIf("Link MTU", linkMtu == 0 ? "" : Integer.toString(linkMtu));
        out.lineIf("Host Subnets", String.join(", ", description.getNetwork().getSubnetsList()));
        out.lineIf("Encryption", description.getNetwork().getEncryption());
        out.lineIf("Silent Hosts", String.join(", ", description.getNetwork().getSilentHostsList()));
        out.lineIf("HAProxy Version", description.getProxy().getVersion());
        out.line("Engine Version", description.getEngineVersion());
        out.labels("Engine Labels", description.getEngineLabelsMap());
        if (!description.getTrustRootPem().isEmpty()) {
            out.section("TLS Info")
                    .line("TrustRoot", "\n" + description.getTrustRootPem().strip());
            out.lineIf("Issuer Subject", description.getCertificateIssuerSubject())
                    .lineIf("Issuer Public Key", description.getCertificateIssuerPublicKey());
            if (description.hasCertificateExpiresAt()) {
                out.line("Certificate Expires", RelativeTime.stamp(description.getCertificateExpiresAt()));
            }
            out.end();
        }
        return out.toString();
    }

    private static String device(DeviceUse use) {
        return String.join(", ", use.names()) + ": "
                + (use.reserved().isEmpty() ? "not reserved" : "reserved by " + names(use.reserved()))
                + (use.shared().isEmpty() ? "" : "; shared by " + names(use.shared()));
    }

    private static String names(List<Task> tasks) {
        return tasks.stream()
                .map(task -> task.getServiceName() + (task.getSlot() == 0 ? "" : "." + task.getSlot()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static void plugins(Outline out, Node node) {
        var byType = Words.plugins(node.getDescription().getPluginsList());
        if (byType.isEmpty()) {
            return;
        }
        out.section("Plugins");
        byType.forEach((type, names) -> out.line(type, String.join(", ", names)));
        out.end();
    }
}
