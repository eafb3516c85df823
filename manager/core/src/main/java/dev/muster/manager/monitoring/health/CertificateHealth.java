package dev.muster.manager.monitoring.health;

import dev.muster.api.ApiClient;
import dev.muster.api.Durations;
import dev.muster.api.HealthProblem;
import dev.muster.api.Node;
import dev.muster.api.NodeState;
import dev.muster.api.RootCa;
import dev.muster.api.Timestamps;
import dev.muster.api.Validity;
import dev.muster.api.node.ClockOffsets;
import dev.muster.api.node.Expiry;
import dev.muster.api.text.ShownText;
import dev.muster.host.DurationText;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.query.NodeRenewal;
import dev.muster.pki.Pem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The certificates that expire and are not renewed, except those of routes. Pure. */
final class CertificateHealth {
    /** Nodes renew when a fifth of the lifetime is left, at the latest. */
    private static final int OVERDUE_SHARE = 6;

    private final ClusterState state;
    private final Instant now;
    private final List<HealthProblem> found = new ArrayList<>();

    private CertificateHealth(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    static List<HealthProblem> all(ClusterState state, Instant now) {
        var health = new CertificateHealth(state, now);
        state.cluster().ifPresent(cluster -> {
            health.root(cluster.getRootCa());
            cluster.getApiClientsList().forEach(health::client);
        });
        for (var node : state.nodes().values()) {
            // The problem of a node that is down names its certificate.
            if (node.getStatus().getState() != NodeState.NODE_DOWN) {
                health.node(node);
                node.getDescription()
                        .getCertificateFilesMap()
                        .forEach((option, file) -> health.file(node, option, file));
            }
        }
        return health.found;
    }

    private void root(RootCa root) {
        if (root.getCertificatePem().isEmpty()) {
            return;
        }
        var end = Pem.readCertificates(root.getCertificatePem().toByteArray())
                .getFirst()
                .getNotAfter()
                .toInstant();
        add(
                "root",
                "The cluster's root certificate",
                end.minus(Expiry.WARNING),
                end,
                "Clients of the API over TCP need it.",
                root.hasRotation()
                        ? "Its rotation waits for every node: bring back or remove those that are down."
                        : "Replace it: muster swarm ca --rotate");
    }

    /** One for a month or less is meant to run out. */
    private void client(ApiClient client) {
        var issued = Timestamps.instant(client.getCreatedAt());
        var end = Timestamps.instant(client.getExpiresAt());
        if (end.isAfter(issued.plus(Expiry.WARNING))) {
            add(
                    "client/" + client.getName(),
                    "The certificate of client " + client.getName(),
                    Expiry.warningAt(issued, end),
                    end,
                    "The client's access ends with it.",
                    "If it is still in use, first replace it with a new one from `muster client create`. Then remove it: muster client rm "
                            + client.getName());
        }
    }

    /** If the node's stored description lacks the lifetime, the warning comes only at the end. */
    private void node(Node node) {
        var description = node.getDescription();
        var end = NodeRenewal.expiry(node);
        var issued =
                description.hasCertificateIssuedAt() ? Timestamps.instant(description.getCertificateIssuedAt()) : end;
        var overdue = issued.isBefore(end)
                ? end.minus(Durations.min(
                        Expiry.WARNING, Duration.between(issued, end).dividedBy(OVERDUE_SHARE)))
                : end;
        if (description.hasCertificateExpiresAt()
                && !now.isBefore(overdue)
                && (NodeHealth.isConnected(node) || now.isBefore(end))) {
            var name = NodeName.of(state, node.getId());
            add(
                    "node/" + node.getId(),
                    "The certificate of " + name,
                    overdue,
                    end,
                    "The node should have renewed it by now, unless a clock is wrong.",
                    NodeRenewal.needsApproval(node, end, now)
                            ? approval(node)
                            : "If this lasts, the log of musterd on " + name + " says why.");
        }
    }

    private void file(Node node, String option, Validity file) {
        var name = NodeName.of(state, node.getId());
        var end = Timestamps.instant(file.getExpiresAt());
        add(
                "node/" + node.getId() + "/" + option,
                "The certificate in --" + ShownText.line(option) + " of " + name,
                Expiry.warningAt(Timestamps.instant(file.getIssuedAt()), end),
                end,
                "Muster does not renew it.",
                "Replace the file on " + name
                        + (option.equals("dashboard-cert") ? "." : ", and restart musterd there."));
    }

    private void add(String id, String name, Instant since, Instant end, String why, String fix) {
        if (now.isBefore(since)) {
            return;
        }
        boolean expired = now.isAfter(end);
        found.add(Problems.of(
                        HealthProblem.Topic.CERTIFICATE,
                        id,
                        Mark.WARN,
                        Timestamps.of(expired ? end : since),
                        name,
                        expired ? "has expired" : "expires in " + DurationText.age(Duration.between(now, end)))
                .setWhy("It " + (expired ? "was" : "is") + " valid until " + end + ". " + why)
                .setFix(fix)
                .setAttempt(expired ? "expired" : "")
                .build());
    }

    /** See {@link Recovery#of}. The certificates of a node that is not connected are not judged. */
    static Optional<String> recovery(ClusterState state, String id) {
        var text = "is no longer a problem";
        return id.startsWith("node/") ? HostHealth.recovery(state, id.split("/", -1)[1], text) : Optional.of(text);
    }

    /** A cause on record for which a node cannot connect, and what to do, as sentences. */
    record Obstacle(String why, String fix) {}

    static Optional<Obstacle> obstacle(Node node, Instant now) {
        long ahead = node.getClockOffset().getSeconds();
        if (ClockOffsets.breaksTls(ahead)) {
            return Optional.of(new Obstacle(
                    "Its clock was last " + ClockOffsets.text(ahead)
                            + " the managers, so certificates may seem invalid.",
                    ClockOffsets.FIX));
        }
        if (!NodeRenewal.hasExpired(node, now)) {
            return Optional.empty();
        }
        var end = NodeRenewal.expiry(node);
        return Optional.of(
                new Obstacle(
                        "Its certificate expired at " + end + ".",
                        NodeRenewal.needsApproval(node, end, now)
                                ? approval(node)
                                : "Start its host: it renews the certificate by itself. If it does not, `muster info` there says why."));
    }

    private static String approval(Node node) {
        return "It is too old to be renewed without approval. If you still trust the host: "
                + NodeRenewal.approvalCommand(node);
    }
}
