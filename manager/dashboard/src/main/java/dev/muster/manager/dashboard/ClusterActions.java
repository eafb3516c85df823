package dev.muster.manager.dashboard;

import dev.muster.api.AuditSubject;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.DismissProblemRequest;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.Kind;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.HealthCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtetokensGenerated;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.text.Words;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;

/** Actions on the cluster itself. One request. */
record ClusterActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(ClusterActions::new, "")
                .add(
                        "join-commands",
                        Rule.of(UserRole.ADMIN, "JoinCommands", ObjectType.OBJECT),
                        (own, _) -> own.joinCommands())
                .add("dismiss", HealthCalls.dismissProblem().rule(), ClusterActions::dismiss)
                .add("rotate-token", ControlCalls.updateCluster().rule(), ClusterActions::rotateToken)
                .add("rotate-root", ControlCalls.updateCluster().rule(), ClusterActions::rotateRoot);
    }

    private Done dismiss(Form form) {
        var request = DismissProblemRequest.newBuilder().setName(form.text("name"));
        var all = calls.call(HealthCalls.dismissProblem(), request.build()).getDismissedList();
        return new Done("Dismissed: " + Words.join(all, problem -> problem.getName() + " " + problem.getText()) + ".");
    }

    private GetClusterResponse cluster() {
        return calls.call(ControlCalls.getCluster(), GetClusterRequest.getDefaultInstance());
    }

    /** Anyone with a token can join, so the audit log records who has seen the tokens. */
    private Html joinCommands() {
        GetClusterResponse cluster = cluster();
        calls.recordShown(
                "ShowJoinTokens",
                AuditSubject.newBuilder()
                        .setKind(Kind.KIND_CLUSTER)
                        .setId(cluster.getCluster().getId()),
                "");
        String address =
                calls.call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                        .filter(NodeHealth::answers)
                        .map(node -> node.getManagerStatus().getAddress())
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("MANAGER:2377");
        return Html.of(out -> JtetokensGenerated.render(
                out,
                null,
                "muster swarm join --token " + cluster.getWorkerToken() + " " + address,
                "muster swarm join --token " + cluster.getManagerToken() + " " + address));
    }

    private Cluster update(Form form, UpdateClusterRequest.Builder request) {
        return calls.call(
                        ControlCalls.updateCluster(),
                        request.setVersion(form.number("version")).build())
                .getCluster();
    }

    private Done rotateToken(Form form) {
        boolean manager = form.text("role").equals("manager");
        update(
                form,
                UpdateClusterRequest.newBuilder().setRotateManagerToken(manager).setRotateWorkerToken(!manager));
        return new Done(
                "There is a new token for " + (manager ? "managers" : "workers") + ". The old one is no longer valid.");
    }

    private Done rotateRoot(Form form) {
        form.requirePhrase("replace the root");
        ClusterSpec.Builder spec = cluster().getCluster().getSpec().toBuilder()
                .clearSigningCaCertificatePem()
                .clearSigningCaKeyPem();
        update(form, UpdateClusterRequest.newBuilder().setSpec(spec.setCaForceRotate(spec.getCaForceRotate() + 1)));
        return new Done("The root certificate is being replaced. Health shows when all nodes have new certificates.");
    }
}
